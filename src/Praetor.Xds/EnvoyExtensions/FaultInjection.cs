using Envoy.Extensions.Filters.Common.Fault.V3;
using Envoy.Extensions.Filters.Http.Fault.V3;
using Envoy.Type.V3;
using Praetor.Model.Extensions;
using Praetor.Xds.Resources;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>Adds the filter of <c>builtin/fault-injection</c> to listeners that read HTTP.</summary>
internal static class FaultInjection
{
    private const double MillionthsPerPercent = 10_000;

    public static void Add(ResourceDraft draft, FaultInjectionArguments arguments) =>
        new ListenerChange(draft)
        {
            Http = ListenerChange.AddsHttp(
                draft,
                "envoy.filters.http.fault",
                FilterPlace.Empty,
                () => BuildFilter(arguments.Config)
            ),
        }.Apply(arguments.ListenerType);

    private static HTTPFault BuildFilter(InjectedFaults faults) =>
        new()
        {
            Delay = faults.Delay is { } delay
                ? new FaultDelay { FixedDelay = delay.Duration.ToDuration(), Percentage = ToFraction(delay.Percentage) }
                : null,
            Abort = faults.Abort switch
            {
                null => null,
                { HttpStatus: > 0 } abort => new FaultAbort
                {
                    HttpStatus = (uint)abort.HttpStatus,
                    Percentage = ToFraction(abort.Percentage),
                },
                var abort => new FaultAbort
                {
                    GrpcStatus = (uint)abort.GrpcStatus,
                    Percentage = ToFraction(abort.Percentage),
                },
            },
            ResponseRateLimit = faults.Bandwidth is { } bandwidth
                ? new FaultRateLimit
                {
                    FixedLimit = new() { LimitKbps = (ulong)bandwidth.Limit },
                    Percentage = ToFraction(bandwidth.Percentage),
                }
                : null,
        };

    private static FractionalPercent ToFraction(float percentage) =>
        new()
        {
            Numerator = (uint)Math.Round(percentage * MillionthsPerPercent),
            Denominator = FractionalPercent.Types.DenominatorType.Million,
        };
}
