using Microsoft.Extensions.Logging;
using Praetor.Model.Coordinates;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Coordinates;

/// <summary>
/// Periodically sends this agent's network coordinate to the servers. A failed update is not retried, because the next
/// update replaces it.
/// </summary>
internal sealed partial class CoordinateSync(
    CoordinateSyncSettings settings,
    CoordinateSource source,
    IServerLink link,
    TimeProvider time,
    Random random,
    ILogger<CoordinateSync> logger
)
{
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            var wait = CoordinateTiming.Next(source.Members(), settings.PerSecond, settings.IntervalMin, random);
            await Task.Delay(wait, time, stopping);
            await SendAsync(stopping);
        }
    }

    private async ValueTask SendAsync(CancellationToken stopping)
    {
        if (source.Coordinate() is not { } place)
        {
            return;
        }

        var request = new CoordinateUpdateRequest
        {
            Datacenter = settings.Datacenter,
            Node = settings.Node,
            Coord = place,
            Token = source.Token(),
        };
        var result = await link.CallAsync(CoordinateMethods.Update, request, stopping);
        if (result.Error is { Kind: RpcErrorKind.PermissionDenied } denied)
        {
            LogDenied(logger, denied.Text);
        }
        else if (result.Error is { } error)
        {
            LogFailed(logger, error.Text);
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "Coordinate update blocked by ACLs. The agent token needs node:write for this node: error={Fault}"
    )]
    private static partial void LogDenied(ILogger logger, string fault);

    [LoggerMessage(LogLevel.Error, "Coordinate update error: error={Fault}")]
    private static partial void LogFailed(ILogger logger, string fault);
}

/// <summary>The node whose coordinate is sent, and the rate.</summary>
internal sealed record CoordinateSyncSettings
{
    public required string Node { get; init; }

    public required string Datacenter { get; init; }

    /// <summary>How many coordinates all agents of a datacenter may send in a second.</summary>
    public required double PerSecond { get; init; }

    /// <summary>The minimum time between two updates from one agent.</summary>
    public required TimeSpan IntervalMin { get; init; }
}

/// <summary>The current values that each update needs. The functions must not block.</summary>
/// <param name="Coordinate">The agent's coordinate; null until its gossip pool has started.</param>
/// <param name="Members">How many agents the datacenter has.</param>
/// <param name="Token">The ACL token for the update.</param>
internal sealed record CoordinateSource(Func<NetworkCoordinate?> Coordinate, Func<int> Members, Func<string> Token);
