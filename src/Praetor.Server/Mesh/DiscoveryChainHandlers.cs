using Praetor.Mesh.Chains;
using Praetor.Mesh.Spiffe;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Model.Rpc;
using Praetor.Server.Catalog;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Mesh;

/// <summary>
/// Handles <c>DiscoveryChain.Get</c>. It compiles the chain from config entries, and adds virtual IPs and the
/// localities of peers.
/// </summary>
internal sealed class DiscoveryChainHandlers(BlockingQuery queries, ServerSettings settings)
{
    public void AddTo(MethodTable table) => table.Add(DiscoveryChainMethods.Get, ServedBy.UpToDateServer, GetAsync);

    private ValueTask<RpcResult<DiscoveryChainReply>> GetAsync(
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
        return queries.RunCheckedAsync<DiscoveryChainReply>(
            request,
            caller,
            view => caller.Permissions.RequireChainRead(view, request.Name),
            (view, watch, _) => Read(view, watch, located),
            cancellationToken
        );
    }

    private static RpcResult<DiscoveryChainReply> Read(StateView view, WatchSet? watch, DiscoveryChainRequest request)
    {
        var (index, entries) = view.EntrySet(watch);
        // Target names contain the trust domain. A client can request a chain before the CA is initialized.
        var (configured, cluster) = view.ClusterId(watch);
        index = Math.Max(index, configured);
        var trustDomain = SpiffeId.GetTrustDomain(cluster ?? Guid.Empty.ToString());
        if (!ChainCompiler.TryCompile(entries, request, trustDomain, out var chain, out var fault))
        {
            return RpcError.Invalid($"failed to compile discovery chain: {fault}");
        }

        var (addressed, addresses) = view.VirtualIPs(watch, request.Name);
        index = Math.Max(index, addressed);
        if (addresses is not null)
        {
            chain = chain with
            {
                AutoVirtualIPs = [view.FindVirtualIP(ServiceKey.Local(request.Name))],
                ManualVirtualIPs = addresses.ManualIPs ?? [],
            };
        }

        var targets = new SortedDictionary<string, ChainTarget>(StringComparer.Ordinal);
        foreach (var target in chain.Targets?.Values ?? [])
        {
            var (changed, locality) = target.Peer.Length > 0 ? view.PeerLocality(watch, target.Peer) : default;
            index = Math.Max(index, changed);
            targets[target.ID] = target with { Locality = locality };
        }

        return new DiscoveryChainReply { Index = index, Chain = chain with { Targets = targets } };
    }
}
