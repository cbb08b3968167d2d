using Praetor.Foundation.Text;
using Praetor.Model.Chains;
using Praetor.Model.Rpc;
using Praetor.Server.Catalog;
using Praetor.Server.ConfigEntries;
using Praetor.Server.Queries;
using Praetor.Server.Requests;

namespace Praetor.Server.Mesh;

/// <summary><c>DiscoveryChain.Get</c>, for services that have the default chain.</summary>
internal sealed class DiscoveryChainHandlers(BlockingQuery queries, ServerSettings settings)
{
    public void AddTo(MethodTable table) => table.Add(DiscoveryChainMethods.Get, AnsweredBy.UpToDateServer, GetAsync);

    private async ValueTask<RpcResult<DiscoveryChainReply>> GetAsync(
        DiscoveryChainRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var located =
            request.EvaluateInDatacenter.Length > 0
                ? request
                : request with
                {
                    EvaluateInDatacenter = settings.Datacenter,
                };
        var result = await queries.RunCheckedAsync(
            request,
            caller,
            view => caller.Rights.RequireDefaultsRead(view, request.Name),
            (view, watch, _) => DefaultChain.Read(view, watch, located),
            cancellationToken
        );

        // With the default chain instead of an error, a proxy would send traffic to the wrong instances.
        return result.TryGet(out var reply, out _) && reply.Chain is null
            ? RpcError.Invalid(
                $"discovery chain {GoQuote.Quote(request.Name)} has a router, splitter or resolver, which cannot be compiled yet"
            )
            : result;
    }
}
