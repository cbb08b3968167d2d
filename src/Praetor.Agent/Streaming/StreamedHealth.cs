using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Streaming;

/// <summary>Serves a blocking query for the health of a service.</summary>
public delegate ValueTask<RpcResult<IndexedCheckServiceNodes>> WaitForHealth(
    ServiceSpecificRequest request,
    CancellationToken cancellationToken
);

/// <summary>
/// A link that serves blocking queries for a service's health from a subscription, as Consul's agents do. It passes on
/// all other calls.
/// </summary>
/// <param name="inner">The link for everything else.</param>
/// <param name="wait">Serves the blocking queries.</param>
public sealed class StreamedHealth(IServerLink inner, WaitForHealth wait) : IServerLink
{
    /// <summary>The value of <see cref="QueryMeta.Backend"/> in a response from a subscription.</summary>
    public const int Streaming = 1;

    /// <summary>
    /// Creates the link for a server agent, which needs no subscription. Its queries block on the state store, and the
    /// responses get the same headers as those from a subscription.
    /// </summary>
    public static StreamedHealth ForServer(IServerLink server) =>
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

    /// <summary>Streams blocking queries, and the queries with which the cache watches a service.</summary>
    private static bool IsStreamed(ServiceSpecificRequest request) =>
        (request.MinQueryIndex > 0 || request.UseCache) && FitsView(request);

    /// <summary>
    /// A subscription cannot serve sorting by distance, ingress queries, merged central configuration or sameness
    /// groups.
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
