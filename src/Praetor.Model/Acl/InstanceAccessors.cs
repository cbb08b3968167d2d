using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;

namespace Praetor.Model.Acl;

/// <summary>
/// The accessor IDs of the ACL tokens of a service's or a gateway's instance. They are derived, so that each command finds
/// the token that another has created. An instance has two, so that its old token stays valid while it gets a new one.
/// The noun is "service" or "gateway".
/// </summary>
public static class InstanceAccessors
{
    public static string DeriveFirst(string noun, string datacenter, string node, string id) =>
        UuidText.Derive($"{noun}/{datacenter}/{NameCase.Lower(node)}/{id}");

    /// <summary>The mark precedes the names, so that no instance ID yields the second accessor ID of another instance.</summary>
    public static string DeriveSecond(string noun, string datacenter, string node, string id) =>
        DeriveFirst($"second {noun}", datacenter, node, id);

    /// <summary>The hash by which the metadata of a registration identifies the token with which it was made.</summary>
    public static string DeriveFingerprint(string secret) => UuidText.Derive($"registered/{secret}");
}
