using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>The request of <c>Praetor.ServiceTraffic</c>.</summary>
[WireRecord]
public sealed partial record ServiceTrafficRequest : QueryOptions, IServerRequest
{
    public string Datacenter { get; init; } = "";

    /// <summary>The destination of the calls.</summary>
    public string Service { get; init; } = "";

    /// <summary>Selects the calls of one downstream service. Empty selects all.</summary>
    public string Source { get; init; } = "";

    /// <summary>Selects the calls to one subset. Empty selects all.</summary>
    public string Subset { get; init; } = "";
}

/// <summary>The calls to one service during the last hour: the response of <c>/v1/praetor/mesh/traffic</c>.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ServiceTraffic
{
    /// <summary>The leader's time, as a Unix time in seconds.</summary>
    public long Time { get; init; }

    /// <summary>
    /// The start of the leader's history, as a Unix time in seconds. It is in the future for a few seconds after an
    /// election.
    /// </summary>
    public long KnownSince { get; init; }

    /// <summary>The protocol of the latest calls, which is <c>http</c> or <c>tcp</c>. It is empty without calls.</summary>
    public string Protocol { get; init; } = "";

    /// <summary>The downstream services that can be selected, sorted by name.</summary>
    public IReadOnlyList<string>? Sources { get; init; }

    /// <summary>The subsets that can be selected, sorted by name.</summary>
    public IReadOnlyList<string>? Subsets { get; init; }

    /// <summary>
    /// The programs of the service's connected proxies, such as <c>envoy</c> or <c>praetor</c>. Reading them needs
    /// <c>agent:read</c> and <c>node:read</c>.
    /// </summary>
    public IReadOnlyList<string>? ProxyPrograms { get; init; }

    /// <summary>The intervals for which proxies have reported, starting with the oldest.</summary>
    public IReadOnlyList<TrafficSample>? Samples { get; init; }

    /// <summary>Whether calls may be missing, because the leader had no room for some pairs of services.</summary>
    public bool Truncated { get; init; }

    /// <summary>Whether the datacenter has a Consul server, in which case no agent reports traffic.</summary>
    public bool HasConsulServer { get; init; }
}

/// <summary>The calls in one interval. Rates are requests and new TCP connections per second.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record TrafficSample
{
    /// <summary>The end of the interval, as a Unix time in seconds.</summary>
    public long Time { get; init; }

    /// <summary>The length of the interval, which is 10 for the last five minutes and 60 before.</summary>
    public int Seconds { get; init; }

    /// <summary>The number of calls per second, including failed and denied calls.</summary>
    public double Rate { get; init; }

    /// <summary>The number of calls per second that failed, timed out or were abandoned by their clients.</summary>
    public double FailedRate { get; init; }

    /// <summary>The number of calls per second that the destination denied. It is 0 if a subset is selected.</summary>
    public double DeniedRate { get; init; }

    /// <summary>The median time to the response of the HTTP requests that did not fail, or 0 for none.</summary>
    public double P50Milliseconds { get; init; }

    /// <summary>The 95th percentile of that time.</summary>
    public double P95Milliseconds { get; init; }

    /// <summary>The 99th percentile of that time.</summary>
    public double P99Milliseconds { get; init; }
}
