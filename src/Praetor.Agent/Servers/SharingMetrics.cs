using System.Diagnostics.Metrics;

namespace Praetor.Agent.Servers;

/// <summary>Measures the reads that a client agent serves without an RPC of their own. Thread-safe.</summary>
public sealed class SharingMetrics : IDisposable
{
    private readonly Meter _meter;
    private readonly Counter<long> _shared;
    private readonly Histogram<double> _age;

    /// <param name="meters">Null: nothing is reported.</param>
    public SharingMetrics(IMeterFactory? meters)
    {
        const string Name = "praetor.agent.reads";
        _meter = meters?.Create(Name) ?? new Meter(Name);
        _shared = _meter.CreateCounter<long>(
            "praetor.agent.reads.shared",
            "{request}",
            "Reads that shared the RPC result of an identical read"
        );
        _age = _meter.CreateHistogram<double>(
            "praetor.agent.reads.age",
            "s",
            "Maximum possible age of a response served from a subscription. "
                + "A value above two seconds means that the server has not heard from a leader"
        );
    }

    internal void Shared() => _shared.Add(1);

    internal void ServedFromView(TimeSpan age) => _age.Record(age.TotalSeconds);

    public void Dispose() => _meter.Dispose();
}
