using System.Diagnostics.Metrics;

namespace Praetor.Agent.Servers;

/// <summary>Counts the RPCs that a client agent sends to servers. Thread-safe.</summary>
internal sealed class CallMetrics : IDisposable
{
    private readonly Meter _meter;
    private readonly Counter<long> _calls;
    private readonly Counter<long> _exceeded;
    private readonly Counter<long> _failed;

    /// <param name="meters">Null: nothing is reported.</param>
    public CallMetrics(IMeterFactory? meters)
    {
        const string Name = "praetor.agent.calls";
        _meter = meters?.Create(Name) ?? new Meter(Name);
        _calls = Count("client.rpc", "Requests that this agent sent to servers");
        _exceeded = Count("client.rpc.exceeded", "Requests that were rejected because of limits.rpc_rate");
        _failed = Count("client.rpc.failed", "RPC attempts that got no response from a server");

        Counter<long> Count(string name, string description) =>
            _meter.CreateCounter<long>(name, "{request}", description);
    }

    public void Called() => _calls.Add(1);

    public void Exceeded() => _exceeded.Add(1);

    public void Failed() => _failed.Add(1);

    public void Dispose() => _meter.Dispose();
}
