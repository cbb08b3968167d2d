using System.Diagnostics.CodeAnalysis;

namespace Praetor.Acl.Authorizer;

/// <summary>The names of resources and access levels, as used in rules, requests and errors.</summary>
[SuppressMessage(
    "Naming",
    "CA1708",
    Justification = "The analyzer takes two extension blocks for members with one name."
)]
public static class AclNames
{
    internal const int ResourceCount = (int)AclResource.Team + 1;

    // In the order of the enums.
    private static readonly string[] Resources =
    [
        "acl",
        "agent",
        "event",
        "intention",
        "key",
        "keyring",
        "mesh",
        "node",
        "operator",
        "peering",
        "query",
        "service",
        "session",
        "team",
    ];
    private static readonly string[] Accesses = ["read", "list", "write"];

    /// <summary>Sentences for an error about an invalid name.</summary>
    public static string Choices =>
        $"Valid resources are {string.Join(", ", Resources)}. Valid access levels are read and write. "
        + "The key resource also accepts list.";

    public static AclResource? ParseResource(string name) =>
        Array.IndexOf(Resources, name) is >= 0 and var at ? (AclResource)at : null;

    public static AclAccess? ParseAccess(string name) =>
        Array.IndexOf(Accesses, name) is >= 0 and var at ? (AclAccess)at : null;

    extension(AclResource resource)
    {
        public string Name => Resources[(int)resource];

        /// <summary>False for the resources of which there is only one, such as <c>operator</c>.</summary>
        public bool HasNames =>
            resource
                is not (
                    AclResource.Acl
                    or AclResource.Keyring
                    or AclResource.Mesh
                    or AclResource.Operator
                    or AclResource.Peering
                );
    }

    extension(AclAccess access)
    {
        public string Name => Accesses[(int)access];
    }
}
