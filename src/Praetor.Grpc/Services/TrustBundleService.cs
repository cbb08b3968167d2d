using System.Globalization;
using Grpc.Core;
using Praetor.Foundation.Text;
using Praetor.Grpc.Serving;
using Praetor.Links;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Grpc.Services;

/// <summary>Tells Consul's agents that no peer may call a service. They ask for each proxy, with the options of a blocking query in the headers.</summary>
internal sealed class TrustBundleService(IServerLink link) : Protos.PeeringService.PeeringServiceBase, IGrpcService
{
    public void AddTo(GrpcMethods methods)
    {
        methods.Accept(Protos.TrustBundleListByServiceRequest.Parser);
        Protos.PeeringService.BindService(methods, this);
    }

    public override async Task<Protos.TrustBundleListByServiceResponse> TrustBundleListByService(
        Protos.TrustBundleListByServiceRequest request,
        ServerCallContext context
    )
    {
        var headers = context.GetHttpContext().Request.Headers;
        var query = new DCSpecificRequest
        {
            Token = context.Token(),
            AllowStale = headers["allow-stale"] == "true",
            MinQueryIndex = ulong.TryParse(
                headers["min-query-index"].ToString(),
                CultureInfo.InvariantCulture,
                out var index
            )
                ? index
                : 0,
            MaxQueryTime = GoDuration.TryParse(headers["max-query-time"].ToString(), out var wait, out _)
                ? wait
                : GoDuration.Zero,
        };

        // It waits until there is a peering, and then fails.
        if (
            !(await link.CallAsync(TopologyMethods.PeeredUpstreams, query, context.CancellationToken)).TryGet(
                out var reply,
                out var error
            )
        )
        {
            throw new RpcException(new Status(StatusCode.Unknown, error.Text));
        }

        await context.WriteResponseHeadersAsync(
            new Metadata
            {
                { "index", reply.Index.ToString(CultureInfo.InvariantCulture) },
                { "knownleader", reply.KnownLeader ? "true" : "false" },
                { "lastcontact", reply.LastContact.ToString() },
                { "backend", "blocking-query" },
            }
        );
        return new() { Index = reply.Index };
    }
}
