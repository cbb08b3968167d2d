namespace Praetor.Agent.Telemetry;

/// <summary>What the values of a metric mean, which decides how they are reported.</summary>
public enum MetricKind
{
    /// <summary>A current value. Only the last measurement is reported.</summary>
    Gauge,

    /// <summary>A count or an amount. The measurements are summed.</summary>
    Counter,

    /// <summary>Usually a duration in milliseconds. The distribution of the measurements is reported.</summary>
    Sample,
}
