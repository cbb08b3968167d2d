using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Configuration;
using Praetor.Foundation.Limits;
using Praetor.Grpc.Calling;
using Praetor.Rpc.Pool;

namespace Praetor.Composition;

/// <summary>The connections by which an agent of either role calls servers.</summary>
internal sealed class OutgoingCalls : IAsyncDisposable
{
    public OutgoingCalls(
        AgentConfig config,
        ServerPortTls tls,
        Func<LockedKeys> getLockedKeys,
        ILoggerFactory loggers,
        IMeterFactory meters
    )
    {
        Dialer = new ServerDialer(tls.Current, TimeProvider.System, config.Addresses.Bind);
        Grpc = new GrpcClient(
            Dialer,
            config.Performance.GrpcKeepaliveInterval.ToTimeSpan(),
            config.Performance.GrpcKeepaliveTimeout.ToTimeSpan(),
            meters
        );
        Connections = new ServerConnections(
            Dialer,
            Grpc,
            config.Limits.RpcClientTimeout.ToTimeout(),
            TimeProvider.System,
            loggers.CreateLogger<ServerConnections>()
        )
        {
            DefaultQueryTime = config.Http.QueryWaits.Default,
            GetLockedKeys = getLockedKeys,
        };
    }

    public ServerDialer Dialer { get; }

    public GrpcClient Grpc { get; }

    public ServerConnections Connections { get; }

    public async ValueTask DisposeAsync()
    {
        await Connections.DisposeAsync();
        Grpc.Dispose();
    }
}
