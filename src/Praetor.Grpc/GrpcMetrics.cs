using System.Diagnostics.Metrics;

namespace Praetor.Grpc;

/// <summary>Counts the gRPC connections and calls of the server side or the client side. Thread-safe.</summary>
internal sealed class GrpcMetrics : IDisposable
{
    private readonly Meter _meter;
    private readonly Counter<long> _opened;
    private readonly UpDownCounter<long> _open;
    private readonly Counter<long> _calls;
    private readonly Counter<long>? _streamsOpened;
    private readonly UpDownCounter<long>? _streams;

    /// <param name="side"><c>server</c> or <c>client</c>.</param>
    /// <param name="meters">Null: nothing is reported.</param>
    public GrpcMetrics(string side, IMeterFactory? meters)
    {
        var name = $"praetor.rpc.grpc.{side}";
        _meter = meters?.Create(name) ?? new Meter(name);
        _opened = _meter.CreateCounter<long>(
            $"grpc.{side}.connection.count",
            "{connection}",
            $"gRPC connections that were opened, as a {side}"
        );
        _open = _meter.CreateUpDownCounter<long>(
            $"grpc.{side}.connections",
            "{connection}",
            $"gRPC connections that are open, as a {side}"
        );
        _calls = _meter.CreateCounter<long>($"grpc.{side}.request.count", "{request}", $"gRPC calls, as a {side}");
        if (side == "server")
        {
            _streamsOpened = _meter.CreateCounter<long>(
                "grpc.server.stream.count",
                "{stream}",
                "gRPC streams that clients opened, such as subscriptions"
            );
            _streams = _meter.CreateUpDownCounter<long>(
                "grpc.server.streams",
                "{stream}",
                "gRPC streams that are currently open"
            );
        }
    }

    public void Opened()
    {
        _opened.Add(1);
        _open.Add(1);
    }

    public void Closed() => _open.Add(-1);

    public void Called() => _calls.Add(1);

    public void StreamOpened()
    {
        _streamsOpened?.Add(1);
        _streams?.Add(1);
    }

    public void StreamClosed() => _streams?.Add(-1);

    public void Dispose() => _meter.Dispose();
}
