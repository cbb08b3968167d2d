using Praetor.Acl.Authorizer;
using Praetor.Model.Catalog;
using Praetor.Model.Peerings;
using Praetor.Model.Rpc;
using Praetor.Server.Queries;
using Praetor.Server.Requests;

namespace Praetor.Server.Peerings;

/// <summary>Answers the reads of peerings and of their trust bundles.</summary>
internal sealed class PeeringReadHandlers(BlockingQuery queries, ServerSettings settings)
{
    public void AddTo(MethodTable table)
    {
        // Only the leader knows the state of the streams.
        table.Add(PeeringMethods.Read, AnsweredBy.Leader, ReadAsync);
        table.Add(PeeringMethods.List, AnsweredBy.Leader, ListAsync);
        table.Add(PeeringMethods.ReadTrustBundle, AnsweredBy.UpToDateServer, ReadBundleAsync);
        table.Add(PeeringMethods.TrustBundlesOfService, AnsweredBy.UpToDateServer, ListBundlesAsync);
    }

    private ValueTask<RpcResult<IndexedPeering>> ReadAsync(
        PeeringQuery request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync(
            request,
            caller,
            _ => PeeringRules.FaultOfCall(settings, caller, AclAccess.Read),
            (view, watch, _) =>
            {
                var (index, peering) = view.PeeringByName(watch, request.Name);
                return new IndexedPeering { Index = index, Peering = peering?.ToRecord() };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedPeerings>> ListAsync(
        PeeringQuery request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync(
            request,
            caller,
            _ => PeeringRules.FaultOfCall(settings, caller, AclAccess.Read),
            (view, watch, _) =>
            {
                var (index, peerings) = view.Peerings(watch);
                return new IndexedPeerings { Index = index, Peerings = [.. peerings.Select(it => it.ToRecord())] };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedTrustBundle>> ReadBundleAsync(
        PeeringQuery request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync(
            request,
            caller,
            _ =>
                !settings.IsPeeringEnabled ? PeeringRules.Disabled
                : caller.Rights.AllowsAny(AclResource.Service, AclAccess.Write) ? null
                : caller.Rights.Denial(AclResource.Service, AclAccess.Write, "any service"),
            (view, watch, _) =>
            {
                var (index, bundle) = view.TrustBundle(watch, request.Name);
                return new IndexedTrustBundle
                {
                    Index = index,
                    Bundle = bundle is null ? null : TrustBundle.Of(bundle),
                };
            },
            cancellationToken
        );

    /// <summary>Answers also where peering is turned off, with no bundle: every proxy asks, and waits for the answer before it serves.</summary>
    private ValueTask<RpcResult<IndexedTrustBundles>> ListBundlesAsync(
        TrustBundleQuery request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync(
            request,
            caller,
            _ => caller.Rights.Require(AclResource.Service, AclAccess.Write, request.ServiceName) ?? FaultOf(request),
            (view, watch, _) =>
            {
                var (index, bundles) = view.TrustBundles(watch);
                return new IndexedTrustBundles
                {
                    Index = index,
                    Bundles = request.Kind == ServiceKinds.MeshGateway ? [.. bundles.Select(TrustBundle.Of)] : [],
                };
            },
            cancellationToken
        );

    private static RpcError? FaultOf(TrustBundleQuery request) =>
        request.Kind == ServiceKinds.MeshGateway || request.ServiceName.Length > 0 ? null
        : request.Kind.Length > 0 ? RpcError.Invalid("kind must be mesh-gateway if set")
        : RpcError.Invalid("one of service or kind is required");
}
