using Praetor.Agent.Leaves;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Xds.Secrets;

namespace Praetor.Xds.Queries;

/// <summary>The root certificates that proxies trust, and their trust domain.</summary>
/// <param name="TrustDomain">The host of the mesh's SPIFFE IDs. It is empty until the CA is initialized.</param>
/// <param name="Pem">All root certificates that can be parsed.</param>
internal sealed record TrustRoots(string TrustDomain, string Pem);

/// <summary>Watches the root certificates of the mesh's CA.</summary>
internal sealed record RootsQuery : Query<TrustRoots>
{
    public override string Subject => "the root certificates";

    public override bool IsCommon => true;

    public override async ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    )
    {
        var result = await context.CallAsync(
            CAMethods.Roots,
            new DCSpecificRequest { Datacenter = context.Datacenter },
            static reply => new TrustRoots(
                reply.TrustDomain,
                string.Concat((reply.Roots ?? []).Select(static root => CertificatePem.Normalize(root.RootCert)))
            ),
            cancellationToken
        );
        return result.TryGet(out var queryResult, out _) && queryResult.Value is TrustRoots { Pem.Length: 0 }
            ? RpcError.CANotInitialized
            : result;
    }
}

/// <summary>
/// Watches the leaf certificate and the key of a service. They come from the agent's cache, which renews them while
/// this query waits.
/// </summary>
internal sealed record ServiceLeafQuery(string Service) : Query<IssuedCert>
{
    /// <summary>
    /// The DNS names in addition to the SPIFFE ID. They form one space-separated string, because node keys are compared
    /// by value.
    /// </summary>
    public string DnsNames { get; init; } = "";

    public override string Subject => $"the leaf certificate of {GoQuote.Quote(Service)}";

    public override async ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    )
    {
        var query = new LeafQuery
        {
            Service = Service,
            DnsNames = DnsNames.Split(' ', StringSplitOptions.RemoveEmptyEntries),
            Token = context.Token,
            Index = context.Index,
        };
        var reply = await context.Agent.Leaves.ReadAsync(query, cancellationToken);
        return reply.Result.TryGet(out var leaf, out var error) ? ToResult(leaf, context.Index) : error;
    }

    /// <summary>Rejects a malformed certificate, so that proxies keep their last one. Only a new certificate is parsed.</summary>
    public static RpcResult<QueryResult> ToResult(IssuedCert leaf, ulong lastIndex) =>
        leaf.ModifyIndex == lastIndex || CertificatePem.Normalize(leaf.CertPEM) is not null
            ? new QueryResult(leaf.ModifyIndex, leaf)
            : new RpcError(RpcErrorCode.NotReady, "the CA has issued a malformed certificate");
}

/// <summary>
/// Watches the leaf certificate with which the mesh gateways of this datacenter terminate the TLS connections of peers.
/// The query needs <c>mesh:write</c>.
/// </summary>
internal sealed record MeshGatewayLeafQuery : Query<IssuedCert>
{
    public override string Subject => "the leaf certificate of mesh gateways";

    public override async ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    )
    {
        var query = new LeafQuery
        {
            Service = ServiceKinds.MeshGateway,
            Kind = LeafKind.MeshGateway,
            Token = context.Token,
            Index = context.Index,
        };
        var reply = await context.Agent.Leaves.ReadAsync(query, cancellationToken);
        return reply.Result.TryGet(out var leaf, out var error)
            ? ServiceLeafQuery.ToResult(leaf, context.Index)
            : error;
    }
}

/// <summary>The intentions whose destination is a service or the wildcard, in order of precedence.</summary>
internal sealed record IntentionsQuery(string Service) : Query<IReadOnlyList<Intention>>
{
    public override string Subject => $"the intentions of {GoQuote.Quote(Service)}";

    /// <summary>
    /// Does not allow stale reads, because a partitioned server would hide a new deny intention from the proxy.
    /// </summary>
    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            IntentionMethods.Match,
            new IntentionQueryRequest
            {
                Datacenter = context.Datacenter,
                Match = IntentionQueryMatch.ForDestination(Service),
            },
            static reply => reply.Matches is [{ } intentions, ..] ? intentions : Array.Empty<Intention>(),
            cancellationToken
        );

    protected override bool IsSameValue(IReadOnlyList<Intention> before, IReadOnlyList<Intention> after) =>
        ContentEquality.Lists(before, after, static (one, other) => one.SameContent(other));
}
