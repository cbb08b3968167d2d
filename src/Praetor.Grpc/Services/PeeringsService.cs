using Grpc.Core;
using Praetor.Grpc.Messages;
using Praetor.Grpc.Protos;
using Praetor.Grpc.Serving;
using Praetor.Model.Peerings;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Grpc.Services;

/// <summary>Serves <see cref="PeeringMethods"/> for other agents and servers.</summary>
internal sealed class PeeringsService(IServerLink link) : PeeringService.PeeringServiceBase, IGrpcService
{
    public void AddTo(GrpcMethods methods)
    {
        methods.Accept(GenerateTokenRequest.Parser, PeeringMethods.RequestLengthMax);
        methods.Accept(EstablishRequest.Parser, PeeringMethods.RequestLengthMax);
        methods.Accept(PeeringWriteRequest.Parser, PeeringMethods.RequestLengthMax);
        methods.Accept(PeeringReadRequest.Parser);
        methods.Accept(PeeringListRequest.Parser);
        methods.Accept(PeeringDeleteRequest.Parser);
        methods.Accept(TrustBundleListByServiceRequest.Parser);
        methods.Accept(TrustBundleReadRequest.Parser);
        PeeringService.BindService(methods, this);
    }

    public override async Task<GenerateTokenResponse> GenerateToken(
        GenerateTokenRequest request,
        ServerCallContext context
    )
    {
        var requested = new PeeringTokenRequest
        {
            Token = context.Token(),
            PeerName = request.PeerName,
            Meta = request.Meta.ToMap(),
            ServerExternalAddresses = request.ServerExternalAddresses.ToTexts(),
        };
        var reply = await CallAsync(PeeringMethods.GenerateToken, requested, request.Partition, context);
        return new() { PeeringToken = reply.PeeringToken };
    }

    public override async Task<EstablishResponse> Establish(EstablishRequest request, ServerCallContext context)
    {
        var requested = new EstablishPeeringRequest
        {
            Token = context.Token(),
            PeerName = request.PeerName,
            PeeringToken = request.PeeringToken,
            Meta = request.Meta.ToMap(),
        };
        await CallAsync(PeeringMethods.Establish, requested, request.Partition, context);
        return new();
    }

    public override async Task<PeeringReadResponse> PeeringRead(PeeringReadRequest request, ServerCallContext context)
    {
        var query = new PeeringQuery { Name = request.Name }.With(context);
        var reply = await CallAsync(PeeringMethods.Read, query, request.Partition, context);
        return new() { Peering = reply.Peering?.ToMessage() };
    }

    public override async Task<PeeringListResponse> PeeringList(PeeringListRequest request, ServerCallContext context)
    {
        var reply = await CallAsync(PeeringMethods.List, PeeringQuery.Empty.With(context), request.Partition, context);
        return new() { Index = reply.Index, Peerings = { reply.Peerings.Each(static it => it.ToMessage()) } };
    }

    public override async Task<PeeringDeleteResponse> PeeringDelete(
        PeeringDeleteRequest request,
        ServerCallContext context
    )
    {
        var change = new PeeringChange
        {
            Token = context.Token(),
            Peering = new() { Name = request.Name },
        };
        await CallAsync(PeeringMethods.Delete, change, request.Partition, context);
        return new();
    }

    public override async Task<PeeringWriteResponse> PeeringWrite(
        PeeringWriteRequest request,
        ServerCallContext context
    )
    {
        if (request.SecretsRequest is not null)
        {
            throw new RpcException(new(StatusCode.InvalidArgument, "the secrets of a peering cannot be written"));
        }

        var peering = request.Peering ?? new();
        var change = new PeeringChange { Token = context.Token(), Peering = peering.ToRecord() };
        await CallAsync(PeeringMethods.Write, change, peering.Partition, context);
        return new();
    }

    public override async Task<TrustBundleListByServiceResponse> TrustBundleListByService(
        TrustBundleListByServiceRequest request,
        ServerCallContext context
    )
    {
        var query = new TrustBundleQuery { ServiceName = request.ServiceName, Kind = request.Kind }.With(context);
        var reply = await CallAsync(PeeringMethods.TrustBundlesOfService, query, request.Partition, context);
        return new() { Index = reply.Index, Bundles = { reply.Bundles.Each(static it => it.ToMessage()) } };
    }

    public override async Task<TrustBundleReadResponse> TrustBundleRead(
        TrustBundleReadRequest request,
        ServerCallContext context
    )
    {
        var query = new PeeringQuery { Name = request.Name }.With(context);
        var reply = await CallAsync(PeeringMethods.ReadTrustBundle, query, request.Partition, context);
        return new() { Index = reply.Index, Bundle = reply.Bundle?.ToMessage() };
    }

    /// <summary>
    /// Converts an error to Consul's status. Only a rejected peering secret gets PermissionDenied. Clients recognize an
    /// ACL denial by its text.
    /// </summary>
    public static Status ToStatus(RpcError error) =>
        new(
            error switch
            {
                { Code: RpcErrorCode.LeaderRateLimited } => StatusCode.Unavailable,
                { Kind: RpcErrorKind.RateLimited } => StatusCode.ResourceExhausted,
                { Code: RpcErrorCode.FeatureDisabled } => StatusCode.FailedPrecondition,
                { Code: RpcErrorCode.PeeringTokenRejected } => StatusCode.PermissionDenied,
                _ => StatusCode.Unknown,
            },
            error.Text
        );

    private async Task<TReply> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        string partition,
        ServerCallContext context
    )
    {
        if (partition is not ("" or "default"))
        {
            throw new RpcException(new(StatusCode.InvalidArgument, WellKnownErrors.PartitionsNotSupported));
        }

        if (!(await link.CallAsync(method, request, context.CancellationToken)).TryGet(out var reply, out var error))
        {
            throw new RpcException(ToStatus(error), ErrorTrailer.Create(error));
        }

        if (reply is QueryMeta meta)
        {
            await context.WriteResponseHeadersAsync(QueryHeaders.Build(meta));
        }

        return reply;
    }
}
