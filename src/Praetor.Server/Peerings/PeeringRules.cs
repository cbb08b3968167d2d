using System.Buffers;
using Praetor.Acl.Authorizer;
using Praetor.Model.Catalog;
using Praetor.Model.Peerings;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Peerings;

/// <summary>The checks that the peering methods share. The error texts are Consul's.</summary>
internal static class PeeringRules
{
    // The limit of a DNS label, because the name appears in NAME.peer.consul.
    private const int NameLengthMax = 63;

    private static readonly SearchValues<char> NameCharacters = SearchValues.Create(
        "-0123456789abcdefghijklmnopqrstuvwxyz"
    );

    public static RpcError Disabled { get; } = new(RpcErrorCode.FeatureDisabled, WellKnownErrors.PeeringDisabled);

    /// <summary>Returns null if peering is enabled and the caller has the permission.</summary>
    public static RpcError? ValidateCall(ServerSettings settings, Caller caller, AclAccess access) =>
        settings.IsPeeringEnabled ? caller.Permissions.Require(AclResource.Peering, access) : Disabled;

    /// <summary>
    /// Checks a write. Writes depend on the state, so a new leader holds them until it has applied its log.
    /// </summary>
    public static RpcError? ValidateWrite(ServerSettings settings, Caller caller, Proposals proposals)
    {
        if (ValidateCall(settings, caller, AclAccess.Write) is { } fault)
        {
            return fault;
        }

        return proposals.HasNewestState ? null : RpcError.NoLeader;
    }

    /// <summary>The name in the certificates that the servers of this datacenter show to peers.</summary>
    public static string ServerName(StateView view, ServerSettings settings) =>
        PeeringToken.FormatServerName(settings.Datacenter, view.CARoots(null).TrustDomain);

    /// <summary>Validates a peering's name and metadata. Returns the error, or null.</summary>
    public static RpcError? Validate(string name, IReadOnlyDictionary<string, string>? meta)
    {
        if (
            name is not [not '-', ..] or [.., '-'] or { Length: > NameLengthMax }
            || name.AsSpan().ContainsAnyExcept(NameCharacters)
        )
        {
            return RpcError.Invalid(
                $"{name} is not a valid peer name: a valid peering name must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character"
            );
        }

        if (MetadataRules.ValidateService(ServiceKinds.Typical, meta) is { } fault)
        {
            return RpcError.Invalid($"meta tags failed validation: {fault}");
        }

        return null;
    }
}
