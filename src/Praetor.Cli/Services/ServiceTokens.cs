using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Cli.Services;

/// <summary>The ACL tokens that <c>services token</c> and <c>services add</c> create for service instances.</summary>
internal static class ServiceTokens
{
    /// <summary>The accessor ID is derived, so that each command finds the token that another has created.</summary>
    public static string DeriveAccessorId(string datacenter, string node, string id) =>
        UuidText.Derive($"service/{datacenter}/{NameCase.Lower(node)}/{id}");

    /// <summary>The token is global, so that the sidecar can fail over to other datacenters.</summary>
    public static AclToken New(string accessor, NewService service, string node) =>
        new()
        {
            AccessorID = accessor,
            // Guid.NewGuid uses the system's cryptographic random number generator.
            SecretID = Guid.NewGuid().ToString(),
            Description = $"Service {service.Id} on {node}, for `praetor services add`",
            ServiceIdentities = [new() { ServiceName = service.Name }],
        };

    /// <summary>
    /// The service whose identity is the token's only permission. The result is null for any other token, which may be
    /// an operator's and must never be stored on an application's host.
    /// </summary>
    public static string? FindService(AclToken token) =>
        token
            is {
                ServiceIdentities: [var only],
                Policies: null or [],
                Roles: null or [],
                NodeIdentities: null or [],
                TemplatedPolicies: null or []
            }
            ? only.ServiceName
            : null;
}
