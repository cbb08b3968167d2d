using System.Diagnostics.Metrics;
using Praetor.Dns.Messages;
using Praetor.Dns.Questions;

namespace Praetor.Dns.Answers;

/// <summary>Records the number and duration of DNS queries. Thread-safe.</summary>
internal sealed class DnsMetrics : IDisposable
{
    private readonly Meter _meter;
    private readonly Histogram<double> _names;
    private readonly Histogram<double> _addresses;
    private readonly Counter<long> _queries;
    private readonly Counter<long> _stale;
    private readonly KeyValuePair<string, object?> _node;

    /// <param name="meters">Null: nothing is reported.</param>
    /// <param name="node">The agent's name.</param>
    public DnsMetrics(IMeterFactory? meters, string node)
    {
        const string Name = "praetor.dns";
        _meter = meters?.Create(Name) ?? new Meter(Name);
        _node = KeyValuePair.Create<string, object?>("node", node);
        _queries = _meter.CreateCounter<long>(
            "dns.query",
            "{query}",
            "DNS queries for names in the agent's domain, by type"
        );
        _stale = _meter.CreateCounter<long>(
            "dns.stale_queries",
            "{query}",
            "DNS queries that were served by a server that had not heard from the leader for more than five seconds"
        );
        _names = _meter.CreateHistogram<double>(
            "dns.domain_query",
            "s",
            "How long it took to respond to a DNS query for a name in the agent's domain"
        );
        _addresses = _meter.CreateHistogram<double>(
            "dns.ptr_query",
            "s",
            "How long it took to respond to a reverse (PTR) DNS query"
        );
    }

    public void Answered(Lookup lookup, RecordType type, TimeSpan took)
    {
        (lookup is Lookup.Reverse ? _addresses : _names).Record(took.TotalSeconds, _node);
        // The types without a name share one label, so that a client cannot use up the series of the metric.
        var name = type.Text();
        var label = name.StartsWith("TYPE", StringComparison.Ordinal) ? "other" : name;
        _queries.Add(1, _node, KeyValuePair.Create<string, object?>("type", label));
    }

    /// <summary>Counts a lookup that used stale data.</summary>
    public void UsedStale() => _stale.Add(1);

    public void Dispose() => _meter.Dispose();
}
