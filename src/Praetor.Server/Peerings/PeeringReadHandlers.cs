using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.Peerings;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Server.PeerStreams;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Peerings;

/// <summary>Handles the reads of peerings and their trust bundles.</summary>
internal sealed class PeeringReadHandlers(BlockingQuery queries, StreamStatuses streams, ServerSettings settings)
{
    public void AddTo(MethodTable table)
    {
        // Only the leader knows the state of the streams.
        table.Add(PeeringMethods.Read, ServedBy.Leader, ReadAsync);
        table.Add(PeeringMethods.List, ServedBy.Leader, ListAsync);
        table.Add(PeeringMethods.ReadTrustBundle, ServedBy.UpToDateServer, ReadBundleAsync);
        table.Add(PeeringMethods.TrustBundlesOfService, ServedBy.UpToDateServer, ListBundlesAsync);
    }

    private ValueTask<RpcResult<IndexedPeering>> ReadAsync(
        PeeringQuery request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<IndexedPeering>(
            request,
            caller,
            _ => PeeringRules.ValidateCall(settings, caller, AclAccess.Read),
            (view, watch, _) =>
            {
                var (index, peering) = view.PeeringByName(watch, request.Name);
                return new IndexedPeering { Index = index, Peering = peering is null ? null : Shown(peering) };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedPeerings>> ListAsync(
        PeeringQuery request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<IndexedPeerings>(
            request,
            caller,
            _ => PeeringRules.ValidateCall(settings, caller, AclAccess.Read),
            (view, watch, _) =>
            {
                var (index, peerings) = view.Peerings(watch);
                return new IndexedPeerings { Index = index, Peerings = [.. peerings.Select(Shown)] };
            },
            cancellationToken
        );

    private PeeringDetails Shown(Peering peering) => streams.Show(peering).ToRecord();

    private ValueTask<RpcResult<IndexedTrustBundle>> ReadBundleAsync(
        PeeringQuery request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<IndexedTrustBundle>(
            request,
            caller,
            _ =>
            {
                if (!settings.IsPeeringEnabled)
                {
                    return PeeringRules.Disabled;
                }

                if (caller.Permissions.AllowsAny(AclResource.Service, AclAccess.Write))
                {
                    return null;
                }

                return caller.Permissions.Denial(AclResource.Service, AclAccess.Write, "any service");
            },
            (view, watch, _) =>
            {
                var (index, bundle) = view.TrustBundle(watch, request.Name);
                return new IndexedTrustBundle
                {
                    Index = index,
                    Bundle = bundle is null ? null : TrustBundle.From(bundle),
                };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedTrustBundles>> ListBundlesAsync(
        TrustBundleQuery request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<IndexedTrustBundles>(
            request,
            caller,
            _ =>
            {
                if (!settings.IsPeeringEnabled)
                {
                    return PeeringRules.Disabled;
                }

                if (caller.Permissions.Require(AclResource.Service, AclAccess.Write, request.ServiceName) is { } denial)
                {
                    return denial;
                }

                return Validate(request);
            },
            (view, watch, _) => ReadBundles(view, watch, request),
            cancellationToken
        );

    /// <summary>
    /// Returns the trust bundles for a proxy. A sidecar trusts a peer if its service is exported to that peer, directly
    /// or through another service's discovery chain. A mesh gateway trusts all peers.
    /// </summary>
    private IndexedTrustBundles ReadBundles(StateView view, WatchSet? watch, TrustBundleQuery request)
    {
        var (peeringsIndex, peerings) = view.Peerings(watch);
        var (bundlesIndex, bundles) = view.TrustBundles(watch);
        var index = Math.Max(peeringsIndex, bundlesIndex);
        var peers = peerings.Where(static it => it.IsActive).Select(static it => it.Name).ToHashSet(NameCase.Comparer);

        // Without peerings, do not watch config entries, because each change would wake the queries of all proxies.
        if (request.Kind != ServiceKinds.MeshGateway && peerings.Count > 0)
        {
            var (entriesIndex, entries) = view.EntrySet(watch);
            var exports = new Exports(view, watch, settings.Datacenter);
            peers.IntersectWith(
                RoutingEntries.ServicesLeadingTo(entries, request.ServiceName).SelectMany(exports.ListPeers)
            );
            index = Math.Max(index, entriesIndex);
        }

        return new()
        {
            Index = index,
            Bundles = [.. bundles.Where(it => peers.Contains(it.PeerName)).Select(TrustBundle.From)],
        };
    }

    private static RpcError? Validate(TrustBundleQuery request) =>
        request.Kind == ServiceKinds.MeshGateway || request.ServiceName.Length > 0 ? null
        : request.Kind.Length > 0 ? RpcError.Invalid("kind must be mesh-gateway if set")
        : RpcError.Invalid("one of service or kind is required");
}
