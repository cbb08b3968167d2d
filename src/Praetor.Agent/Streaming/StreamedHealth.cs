using Praetor.Links;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Streaming;

/// <summary>Answers a query that waits for the health of a service.</summary>
public delegate ValueTask<RpcResult<IndexedCheckServiceNodes>> WaitForHealth(
    ServiceSpecificRequest request,
    CancellationToken cancellationToken
);

/// <summary>
/// The link to the servers for the interfaces of an agent. Queries that wait for the health of a service are answered
/// as Consul's agents answer them, from a subscription; everything else goes to a server.
/// </summary>
/// <param name="inner">The link for everything else.</param>
/// <param name="wait">Answers the queries that wait.</param>
public sealed class StreamedHealth(IServerLink inner, WaitForHealth wait) : IServerLink
{
    /// <summary>What <see cref="QueryMeta.Backend"/> says of an answer from a subscription.</summary>
    public const int Streaming = 1;

    /// <summary>
    /// The link of an agent that is a server. It has the state itself and needs no subscription: such queries wait for
    /// the state, and their answers have the headers of a subscription's.
    /// </summary>
    public static StreamedHealth OfServer(IServerLink server) =>
        new(
            server,
            async (request, cancellationToken) =>
                (await server.CallAsync(HealthMethods.ServiceNodes, request, cancellationToken)).TryGet(
                    out var reply,
                    out var error
                )
                    ? reply with
                    {
                        Backend = Streaming,
                        KnownLeader = false,
                        LastContact = default,
                    }
                    : error
        );

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        method == (object)HealthMethods.ServiceNodes && request is ServiceSpecificRequest health && IsStreamed(health)
            ? WaitAsync<TReply>(health, cancellationToken)
            : inner.CallAsync(method, request, cancellationToken);

    /// <summary>Queries that wait, and those of the cache, which follows the service.</summary>
    private static bool IsStreamed(ServiceSpecificRequest request) =>
        (request.MinQueryIndex > 0 || request.UseCache) && FitsView(request);

    /// <summary>
    /// Queries that a subscription cannot answer go to the servers: distances, gateways' services and merged
    /// configuration.
    /// </summary>
    internal static bool FitsView(ServiceSpecificRequest request) =>
        request is { Ingress: false, MergeCentralConfig: false }
        && request.ServiceName.Length > 0
        && request.Source.Node.Length == 0
        && request.SamenessGroup.Length == 0;

    // The method's reply has this type.
    private async ValueTask<RpcResult<TReply>> WaitAsync<TReply>(
        ServiceSpecificRequest request,
        CancellationToken cancellationToken
    ) => (RpcResult<TReply>)(object)await wait(request, cancellationToken);
}
