using System.Text;
using System.Threading.Channels;

namespace Praetor.Proxy.Reporting;

/// <summary>
/// Queues the proxy's log entries for one writer loop. A full pipe must block neither traffic nor the enforcement of a
/// new intention. Thread-safe.
/// </summary>
public sealed class QueuedOutput : TextWriter
{
    // Enough for minutes of rate-limited messages. When the queue is full, the oldest entry is dropped.
    private const int EntriesMax = 4096;
    private static readonly TimeSpan LastLinesTimeMax = TimeSpan.FromSeconds(2);

    private readonly Channel<string> _entries = Channel.CreateBounded<string>(
        new BoundedChannelOptions(EntriesMax) { FullMode = BoundedChannelFullMode.DropOldest, SingleReader = true }
    );

    private readonly TimeProvider _time;
    private readonly Task _writing;

    /// <param name="output">Stays open.</param>
    /// <param name="time">The clock for the timeout of the final flush.</param>
    public QueuedOutput(Stream output, TimeProvider time) => (_time, _writing) = (time, WriteEntriesAsync(output));

    /// <inheritdoc/>
    public override Encoding Encoding => Encoding.UTF8;

    /// <inheritdoc/>
    public override void Write(char value) => Write(value.ToString());

    /// <inheritdoc/>
    public override void Write(string? value) => _entries.Writer.TryWrite(value ?? "");

    /// <summary>Flushes the queued entries, and waits up to two seconds for that.</summary>
    public override async ValueTask DisposeAsync()
    {
        _entries.Writer.TryComplete();
        await AwaitLastLinesAsync(_writing, _time);
        await base.DisposeAsync();
    }

    /// <summary>
    /// Waits for a log's writer loop, with a timeout. A write to a full pipe cannot be cancelled, so the process may
    /// exit without its last lines.
    /// </summary>
    internal static async Task AwaitLastLinesAsync(Task writing, TimeProvider time)
    {
        try
        {
            await writing.WaitAsync(LastLinesTimeMax, time, CancellationToken.None);
        }
        catch (TimeoutException)
        {
            // There is no other output on which to report this.
        }
    }

    private async Task WriteEntriesAsync(Stream output)
    {
        while (await _entries.Reader.WaitToReadAsync(CancellationToken.None) && _entries.Reader.TryRead(out var entry))
        {
            try
            {
                await output.WriteAsync(Encoding.GetBytes(entry), CancellationToken.None);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                // The output is closed, or its disk is full. A later write may succeed.
            }
        }
    }
}
