using Envoy.Extensions.Filters.Network.ExtAuthz.V3;
using Praetor.Proxy.Http;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.ExternalAuthorization;

/// <summary>
/// Envoy's network filter <c>ext_authz</c>, which asks a gRPC service about each new connection. Envoy waits for the
/// client's first byte, which never comes in a protocol such as MySQL's. This filter asks after the handshake.
/// </summary>
internal sealed class ConnectionAuthorizer(ExtAuthz settings, TableContext context)
{
    private static readonly LocalReply Denial = new(403, "", Authorizer.DenialFlag);

    private readonly GrpcAuthorizer _authorizer = new(
        settings.GrpcService,
        new CheckRequests { IncludesCertificate = settings.IncludePeerCertificate },
        context
    );

    /// <summary>Returns why the connection is denied, or null if the service allows it.</summary>
    /// <exception cref="OperationCanceledException">The proxy has closed the connection.</exception>
    public async Task<LocalReply?> AuthorizeAsync(Traffic traffic)
    {
        try
        {
            return await _authorizer.CheckAsync(traffic, body: null, traffic.Downstream.Closed) is Verdict.Allowed
                ? null
                : Denial.Because($"denied by {_authorizer.Description}");
        }
        catch (AuthorizerException failure)
        {
            return Denial.Because(failure.Message);
        }
    }
}
