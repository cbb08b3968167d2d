using Envoy.Extensions.Filters.Http.Fault.V3;
using Envoy.Type.V3;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Http;

/// <summary>Injects delays, errors and bandwidth limits into a percentage of the requests.</summary>
internal sealed class FaultFilter(HTTPFault settings, TimeProvider time) : IRequestFilter
{
    private readonly TimeSpan _delay = (settings.Delay?.FixedDelay).Or(TimeSpan.Zero);
    private readonly LocalReply? _abort = settings.Abort switch
    {
        null => null,
        { HasGrpcStatus: true } abort => new(200, "fault filter abort", "FI") { GrpcStatus = abort.GrpcStatus },
        { HttpStatus: >= 200 and < 600 } abort => new((int)abort.HttpStatus, "fault filter abort", "FI"),
        _ => throw new RejectedResourceException("an injected fault has no valid status"),
    };

    public async ValueTask<LocalReply?> ApplyAsync(HttpCall call)
    {
        if (Draws(settings.Delay?.Percentage))
        {
            await Task.Delay(_delay, time, call.Aborted);
        }

        if (
            settings.ResponseRateLimit is { FixedLimit.LimitKbps: > 0 and var kibibytes } limit
            && Draws(limit.Percentage)
        )
        {
            call.BytesPerSecondMax = kibibytes * 1024.0;
        }

        return Draws(settings.Abort?.Percentage) ? _abort : null;
    }

    private static bool Draws(FractionalPercent? percent) =>
        Random.Shared.NextDouble() < EnvoyValues.ToFraction(percent);
}
