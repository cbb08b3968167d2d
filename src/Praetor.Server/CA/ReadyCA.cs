using Praetor.Foundation.Signing;
using Praetor.Mesh.CA;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;

namespace Praetor.Server.CA;

/// <summary>A CA that is able to sign, according to one version of the state.</summary>
internal sealed record ReadyCA(ICAProvider Provider, CARoot Root, CAProviderConfig Settings, string TrustDomain)
{
    private const string Unready = "CA is uninitialized and unable to sign certificates yet";

    /// <exception cref="CAException">The CA cannot sign at this time.</exception>
    public static ReadyCA Create(
        CAState state,
        CAProviders providers,
        ICertificateIssuer issuer,
        DateTimeOffset now,
        CommandAuthor author
    )
    {
        if (state is not { CanSign: true, Active: { } root, Settings: { } settings, Configuration: { } configuration })
        {
            var unusable = state.Configuration is { } stored ? ProviderSettings.Parse(stored).Error?.Text : null;
            var reason = unusable ?? (state.Active is null ? "no root certificate" : "provider is nil");
            var code = unusable is null ? RpcErrorCode.NotReady : RpcErrorCode.Invalid;
            throw new CAException(new RpcError(code, $"{Unready}: {reason}"));
        }

        RequireValid("root", root.NotAfter.ToDateTimeOffset(), now);
        if (state.Intermediate is { } intermediate)
        {
            RequireValid("intermediate", issuer.GetDetails(intermediate).Terms.NotAfter, now);
        }

        return new ReadyCA(providers.Create(state, configuration, author), root, settings, state.TrustDomain);
    }

    private static void RequireValid(string what, DateTimeOffset end, DateTimeOffset now)
    {
        if (end < now)
        {
            throw new CAException(
                FormattableString.Invariant(
                    $"{what} expired: certificate expired, expiration date: {end:yyyy-MM-dd HH:mm:ss} +0000 UTC "
                )
            );
        }
    }
}
