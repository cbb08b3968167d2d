using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Extensions;

/// <summary>
/// The arguments of <c>builtin/fault-injection</c>, which delays, aborts or slows a share of the HTTP requests.
/// </summary>
[WireRecord]
[ShapedRecord]
public sealed partial record FaultInjectionArguments : IExtensionArguments
{
    /// <summary>The default is <c>connect-proxy</c>.</summary>
    public string ProxyType { get; init; } = "";

    /// <summary><c>inbound</c> (the default) or <c>outbound</c>.</summary>
    public string ListenerType { get; init; } = "";

    public InjectedFaults Config { get; init; } = InjectedFaults.Empty;

    public string? Fault() =>
        EnvoyExtensionRules.FormatList(
            EnvoyExtensionRules.ValidateProxyType(ProxyType),
            ListenerType.Length == 0 ? null : EnvoyExtensionRules.ValidateListenerType(ListenerType),
            Config is { Delay: null, Abort: null, Bandwidth: null }
                ? "at least one of Config.Delay, Config.Abort or Config.Bandwidth must be set"
                : null,
            // A bare number means nanoseconds. This rejects a number that was meant as milliseconds.
            Config.Delay?.Duration < GoDuration.FromMilliseconds(1)
                ? "Delay.Duration must be at least 1ms"
                : null,
            Config.Abort
                is null
                    or { HttpStatus: >= 200 and <= 599, GrpcStatus: 0 }
                    or { HttpStatus: 0, GrpcStatus: >= 1 and <= 16 }
                ? null
                : "Abort must have either an HttpStatus from 200 to 599 or a GrpcStatus from 1 to 16",
            Config.Bandwidth is { Limit: < 1 } ? "Bandwidth.Limit must be at least 1" : null,
            ValidateShare("Delay", Config.Delay?.Percentage),
            ValidateShare("Abort", Config.Abort?.Percentage),
            ValidateShare("Bandwidth", Config.Bandwidth?.Percentage)
        );

    private static string? ValidateShare(string field, float? percentage) =>
        percentage is null or (> 0 and <= 100) ? null : $"{field}.Percentage must be above 0 and at most 100";
}

/// <summary>
/// The faults to inject. At least one field is set, and each fault selects its requests independently.
/// </summary>
[WireRecord]
[ShapedRecord]
public sealed partial record InjectedFaults
{
    public InjectedDelay? Delay { get; init; }

    public InjectedAbort? Abort { get; init; }

    public InjectedBandwidth? Bandwidth { get; init; }
}

/// <summary>The proxy waits before it passes a request on.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record InjectedDelay
{
    public GoDuration Duration { get; init; }

    public float Percentage { get; init; }
}

/// <summary>The proxy responds to a request itself. Exactly one status is set.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record InjectedAbort
{
    public int HttpStatus { get; init; }

    public int GrpcStatus { get; init; }

    public float Percentage { get; init; }
}

/// <summary>The proxy sends the body of a response slowly.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record InjectedBandwidth
{
    /// <summary>In KiB per second, for each response.</summary>
    public int Limit { get; init; }

    public float Percentage { get; init; }
}
