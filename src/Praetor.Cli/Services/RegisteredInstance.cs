using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Services;

namespace Praetor.Cli.Services;

/// <summary>What an agent reveals of a service or a gateway.</summary>
/// <param name="Sidecar">Null for an instance without a sidecar.</param>
/// <param name="Check">Null for an instance without a check.</param>
internal sealed record RegisteredInstance(AgentService Service, AgentServiceProxy? Sidecar, HealthCheck? Check)
{
    // The metadata value without ACLs.
    private const string NoFingerprint = "true";

    /// <summary>
    /// The value of <see cref="NewService.MetaKey"/>. An agent does not reveal the token of a registration, so a
    /// repeated command recognizes the token by this hash.
    /// </summary>
    public static string DeriveFingerprint(string secret) =>
        secret.Length == 0 ? NoFingerprint : InstanceAccessors.DeriveFingerprint(secret);

    public bool HasOtherToken(string secret) =>
        Service.Meta?.GetValueOrDefault(NewService.MetaKey) != DeriveFingerprint(secret);
}
