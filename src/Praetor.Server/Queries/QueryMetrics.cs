using System.Diagnostics.Metrics;
using Praetor.Foundation.Diagnostics;

namespace Praetor.Server.Queries;

/// <summary>Measurements of reads. From any thread.</summary>
internal sealed class QueryMetrics(Meter meter, TimeProvider time)
{
    private readonly Counter<long> _queries = meter.CreateCounter<long>(
        "rpc.query",
        "{query}",
        "Read requests that this server handled"
    );

    private readonly UpDownCounter<long> _waiting = meter.CreateUpDownCounter<long>(
        "rpc.queries_blocking",
        "{query}",
        "Blocking queries that wait for a change"
    );

    private readonly Counter<long> _returned = meter.CreateCounter<long>(
        "praetor.server.query.returned",
        "{query}",
        "Blocking queries that waited and returned, by reason"
    );

    private readonly Histogram<double> _consistent = meter.CreateHistogram<double>(
        "rpc.consistentRead",
        "s",
        "How long it took to verify leadership with a quorum for a ?consistent read. On a follower, "
            + "this includes applying the log up to the read index"
    );

    public void RecordQuery() => _queries.Add(1);

    public void Began() => _waiting.Add(1);

    public void Left() => _waiting.Add(-1);

    public void Ended(QueryEnd reason) =>
        _returned.Add(1, KeyValuePair.Create<string, object?>("reason", reason.ToString()));

    public TimedSection Confirmation() => new(_consistent, time);
}
