using System.Buffers;
using System.Net.Security;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Metering;

namespace Praetor.Http.Serving;

/// <summary>Puts the API's connections under the <see cref="ConnectionBudget"/>.</summary>
internal static class MeteredConnections
{
    /// <summary>Wraps the handler that runs last before Kestrel's HTTP code.</summary>
    public static ConnectionDelegate Wrap(ConnectionDelegate serve, ConnectionBudget budget) =>
        async connection =>
        {
            using var charge = budget.Open(() =>
                ThreadPool.UnsafeQueueUserWorkItem(static it => it.Abort(), connection, preferLocal: false)
            );
            var features = connection.Features;
            var protocol = features.Get<ISslStreamFeature>()?.SslStream.NegotiatedApplicationProtocol;
            if (protocol == SslApplicationProtocol.Http2)
            {
                var meter = new Http2Meter(
                    connection.Transport,
                    charge,
                    MemoryCosts.Http2Stream,
                    HttpServer.StreamsMax
                );
                connection.Transport = meter;
                features.Set(meter);
                features.Set<IMemoryPoolFeature>(new PoolFeature(new MeteredPool(charge)));
                features.GetRequiredFeature<IConnectionHeartbeatFeature>().OnHeartbeat(_ => meter.Tick(), meter);
            }
            else
            {
                var meter = new Http1Meter(connection.Transport, charge);
                connection.Transport = meter;
                features.Set(meter);
            }

            await serve(connection);
        };

    private sealed record PoolFeature(MemoryPool<byte> MemoryPool) : IMemoryPoolFeature;
}
