using System.Text;
using System.Threading.Channels;

namespace Praetor.Proxy.Reporting;

/// <summary>
/// The output of the proxy's log. A full pipe must block neither traffic nor a new deny, so entries wait here for one
/// loop that writes them. From any thread.
/// </summary>
public sealed class QueuedOutput : TextWriter
{
    // Minutes of rate-limited causes. Beyond them the oldest entry is dropped.
    private const int EntriesMax = 4096;
    private static readonly TimeSpan LastLinesTimeMax = TimeSpan.FromSeconds(2);

    private readonly Channel<string> _entries = Channel.CreateBounded<string>(
        new BoundedChannelOptions(EntriesMax) { FullMode = BoundedChannelFullMode.DropOldest, SingleReader = true }
    );

    private readonly TimeProvider _time;
    private readonly Task _writing;

    /// <param name="output">Stays open.</param>
    /// <param name="time">The clock of the wait at the end.</param>
    public QueuedOutput(Stream output, TimeProvider time) => (_time, _writing) = (time, WriteEntriesAsync(output));

    /// <inheritdoc/>
    public override Encoding Encoding => Encoding.UTF8;

    /// <inheritdoc/>
    public override void Write(char value) => Write(value.ToString());

    /// <inheritdoc/>
    public override void Write(string? value) => _entries.Writer.TryWrite(value ?? "");

    /// <summary>Writes the entries that wait, unless the output does not take them in time.</summary>
    public override async ValueTask DisposeAsync()
    {
        _entries.Writer.TryComplete();
        await AwaitLastLinesAsync(_writing, _time);
        await base.DisposeAsync();
    }

    /// <summary>
    /// Waits for a loop that writes a log. Nothing cancels a write to a full pipe, so the process ends without its last
    /// lines.
    /// </summary>
    internal static async Task AwaitLastLinesAsync(Task writing, TimeProvider time)
    {
        try
        {
            await writing.WaitAsync(LastLinesTimeMax, time, CancellationToken.None);
        }
        catch (TimeoutException)
        {
            // There is no other output on which to say so.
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
                // The output is closed, or a file on a full disk. A later entry may find room.
            }
        }
    }
}
