using System.IO.Pipelines;
using Praetor.Foundation.Limits;
using Praetor.TestKit.Clocks;

namespace Praetor.Foundation.Tests.Metering;

/// <summary>A transport in memory, with a charge in a budget of 100 MiB.</summary>
internal sealed class MeteredConnection : IDuplexPipe, IDisposable
{
    private readonly Pipe _received = new(new PipeOptions(pauseWriterThreshold: 0));
    private readonly Pipe _sent = new(new PipeOptions(pauseWriterThreshold: 1000, resumeWriterThreshold: 1));

    public ConnectionCharge Charge { get; } =
        new ConnectionBudget(static () => 100 << 20, new TimerClock()).Open(static () => { });

    public PipeReader Input => _received.Reader;

    public PipeWriter Output => _sent.Writer;

    /// <summary>Lets the client send bytes.</summary>
    public async Task SendAsync(byte[] bytes) => await _received.Writer.WriteAsync(bytes);

    /// <summary>Lets the client send bytes, which Kestrel reads through the meter.</summary>
    /// <param name="isConsumed">False if Kestrel only examines the bytes.</param>
    public async Task ReceiveAsync(PipeReader meter, byte[] bytes, bool isConsumed = true)
    {
        await SendAsync(bytes);
        var buffer = (await meter.ReadAsync()).Buffer;
        meter.AdvanceTo(isConsumed ? buffer.End : buffer.Start, buffer.End);
    }

    /// <summary>Lets the client read all that Kestrel has flushed.</summary>
    public async Task DrainAsync() => _sent.Reader.AdvanceTo((await _sent.Reader.ReadAsync()).Buffer.End);

    public void Dispose() => Charge.Dispose();
}
