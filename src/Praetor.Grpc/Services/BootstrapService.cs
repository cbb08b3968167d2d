using System.Text.Json;
using Grpc.Core;
using Praetor.Grpc.Messages;
using Praetor.Grpc.Protos;
using Praetor.Grpc.Serving;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Praetor.ServerCalls;

namespace Praetor.Grpc.Services;

/// <summary>Gives a dataplane the supported features and the parameters for Envoy's bootstrap configuration.</summary>
internal sealed class BootstrapService(IDataplaneCalls calls) : DataplaneService.DataplaneServiceBase, IGrpcService
{
    private static readonly DataplaneFeatures[] Features =
    [
        DataplaneFeatures.WatchServers,
        DataplaneFeatures.EdgeCertificateManagement,
        DataplaneFeatures.EnvoyBootstrapConfiguration,
        DataplaneFeatures.Fips,
    ];

    public void AddTo(GrpcMethods methods)
    {
        methods.Accept(GetSupportedDataplaneFeaturesRequest.Parser);
        methods.Accept(GetEnvoyBootstrapParamsRequest.Parser);
        DataplaneService.BindService(methods, this);
    }

    public override async Task<GetSupportedDataplaneFeaturesResponse> GetSupportedDataplaneFeatures(
        GetSupportedDataplaneFeaturesRequest request,
        ServerCallContext context
    )
    {
        var features = Features.Select(static it => new DataplaneFeatureSupport
        {
            FeatureName = it,
            Supported = it != DataplaneFeatures.Fips,
        });
        return await calls.AuthorizeFeaturesAsync(context.Token(), context.CancellationToken) is { } denial
            ? throw DataplaneReplies.ToException(denial)
            : new() { SupportedDataplaneFeatures = { features } };
    }

    public override async Task<GetEnvoyBootstrapParamsResponse> GetEnvoyBootstrapParams(
        GetEnvoyBootstrapParamsRequest request,
        ServerCallContext context
    )
    {
        // At most one of the two is set.
        var nameOrId = request.NodeId + request.NodeName;
        if (nameOrId.Length == 0)
        {
            throw new RpcException(
                new Status(StatusCode.InvalidArgument, "Node ID or name required to lookup the service")
            );
        }

        var found = await calls.FindProxyAsync(
            context.Token(),
            (nameOrId, request.ServiceId),
            context.CancellationToken
        );
        var (node, service, datacenter) = found.OrThrow();
        return new GetEnvoyBootstrapParamsResponse
        {
            ServiceKind = ToKind(service.Kind),
            Service =
                service.Kind == ServiceKinds.ConnectProxy ? service.Proxy.DestinationServiceName : service.Service,
            Namespace = "default",
            Partition = "default",
            Datacenter = datacenter,
            Config = DynamicMessage.ToBytes(service.Proxy.Config),
            NodeId = node.ID,
            NodeName = node.Name,
            AccessLogs = { FormatAccessLogs(service.Proxy) },
        };
    }

    private static string[] FormatAccessLogs(Model.Proxies.ConnectProxyConfig proxy)
    {
        try
        {
            return AccessLogJson.Build(proxy.AccessLogs) is { } log ? [log.ToJsonString()] : [];
        }
        catch (JsonException wrong)
        {
            throw new RpcException(
                new Status(StatusCode.FailedPrecondition, $"invalid AccessLogs.JSONFormat: {wrong.Message}")
            );
        }
    }

    private static ServiceKind ToKind(string kind) =>
        kind switch
        {
            ServiceKinds.Typical => ServiceKind.Typical,
            ServiceKinds.ConnectProxy => ServiceKind.ConnectProxy,
            ServiceKinds.MeshGateway => ServiceKind.MeshGateway,
            ServiceKinds.TerminatingGateway => ServiceKind.TerminatingGateway,
            ServiceKinds.IngressGateway => ServiceKind.IngressGateway,
            ServiceKinds.ApiGateway => ServiceKind.ApiGateway,
            _ => ServiceKind.Unspecified,
        };
}
