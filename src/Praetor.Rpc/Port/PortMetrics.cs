using System.Diagnostics.Metrics;

namespace Praetor.Rpc.Port;

/// <summary>Counts what arrives at the server port. From any thread.</summary>
internal sealed class PortMetrics : IDisposable
{
    private readonly Meter _meter;
    private readonly Counter<long> _connections;
    private readonly Counter<long> _raft;
    private readonly Counter<long> _requests;
    private readonly Counter<long> _errors;

    /// <param name="meters">Null: nothing is reported.</param>
    public PortMetrics(IMeterFactory? meters)
    {
        const string Name = "praetor.rpc.port";
        _meter = meters?.Create(Name) ?? new Meter(Name);
        _connections = Count(
            "rpc.accept_conn",
            "{connection}",
            "Connections that agents and servers opened to this server"
        );
        _raft = Count("rpc.raft_handoff", "{connection}", "Raft connections that other servers opened to this server");
        _requests = Count("rpc.request", "{request}", "RPC requests received from other agents and servers");
        _errors = Count(
            "rpc.request_error",
            "{request}",
            "RPC requests from other agents and servers that returned an error"
        );

        Counter<long> Count(string name, string unit, string description) =>
            _meter.CreateCounter<long>(name, unit, description);
    }

    public void Connected() => _connections.Add(1);

    public void ConnectedForRaft() => _raft.Add(1);

    public void RecordResponse(bool isError)
    {
        _requests.Add(1);
        if (isError)
        {
            _errors.Add(1);
        }
    }

    public void Dispose() => _meter.Dispose();
}
