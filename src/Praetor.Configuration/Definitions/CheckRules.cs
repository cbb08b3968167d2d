using Praetor.Model.Services;

namespace Praetor.Configuration.Definitions;

/// <summary>Validates a check from a file or from the API, with Consul's messages.</summary>
public static class CheckRules
{
    /// <summary>What is wrong with the check, or null.</summary>
    public static string? Validate(CheckType check)
    {
        var alias = check.AliasNode.Length > 0 || check.AliasService.Length > 0;
        var probe =
            check.ScriptArgs is { Count: > 0 }
            || check.Http.Length > 0
            || check.Tcp.Length > 0
            || check.Udp.Length > 0
            || check.Grpc.Length > 0
            || check.H2Ping.Length > 0
            || check.OSService.Length > 0;
        var interval = check.Interval.Nanoseconds > 0;
        var ttl = check.Ttl.Nanoseconds > 0;
        if (interval && ttl)
        {
            return "Interval and TTL cannot both be specified";
        }

        if (probe && !interval)
        {
            return "Interval must be > 0 for Script, HTTP, H2PING, TCP, UDP or OSService checks";
        }

        if (probe && alias)
        {
            return "Interval cannot be set for Alias checks";
        }

        if (alias && ttl)
        {
            return "TTL must be not be set for Alias checks";
        }

        if (!probe && !alias && !ttl)
        {
            return "TTL must be > 0 for TTL checks";
        }

        if (check.OutputMaxSize < 0)
        {
            return "MaxOutputMaxSize must be positive";
        }

        if (check.FailuresBeforeWarning > check.FailuresBeforeCritical)
        {
            return "FailuresBeforeWarning can't be higher than FailuresBeforeCritical";
        }

        return null;
    }
}
