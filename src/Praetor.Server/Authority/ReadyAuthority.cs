using Praetor.Foundation.Signing;
using Praetor.Mesh.Authority;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Server.Authority;

/// <summary>A certificate authority that can sign, as of one version of the state.</summary>
internal sealed record ReadyAuthority(Signer Signer, CARoot Root, CAProviderConfig Settings, string TrustDomain)
{
    private const string Unready = "CA is uninitialized and unable to sign certificates yet";

    /// <summary>The authority of a state, or why it cannot sign at this time.</summary>
    public static RpcResult<ReadyAuthority> Of(AuthorityState state, ICertificateIssuer issuer, DateTimeOffset now)
    {
        if (state is not { Signer: { Certificate: { } own } signer, Active: { } root, Settings: { } settings })
        {
            var unusable = state.Configuration is { } stored ? ProviderSettings.Of(stored).Error?.Text : null;
            return RpcError.Invalid(
                $"{Unready}: {unusable ?? (state.Active is null ? "no root certificate" : "provider is nil")}"
            );
        }

        if (root.NotAfter.ToDateTimeOffset() < now)
        {
            return Expired("root", root.NotAfter.ToDateTimeOffset());
        }

        return
            state.Provider is { IntermediateCert.Length: > 0 }
            && issuer.FactsOf(own).Terms.NotAfter is var end
            && end < now
            ? Expired("intermediate", end)
            : new ReadyAuthority(signer, root, settings, state.TrustDomain);
    }

    private static RpcError Expired(string what, DateTimeOffset end) =>
        RpcError.Invalid(
            FormattableString.Invariant(
                $"{what} expired: certificate expired, expiration date: {end:yyyy-MM-dd HH:mm:ss} +0000 UTC "
            )
        );
}
