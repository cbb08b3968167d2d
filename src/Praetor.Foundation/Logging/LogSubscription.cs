using System.Threading.Channels;
using Microsoft.Extensions.Logging;

namespace Praetor.Foundation.Logging;

/// <summary>
/// The lines that one client reads from the agent's log while it runs. The log never waits for the client: lines that
/// it does not read in time are dropped and counted.
/// </summary>
/// <param name="levelMin">The lowest level that the client wants.</param>
/// <param name="asJson">Whether the lines are JSON objects.</param>
/// <param name="end">Called once, when the client is gone.</param>
public sealed class LogSubscription(LogLevel levelMin, bool asJson, Action<LogSubscription> end) : IDisposable
{
    // Consul's number: a few seconds of a busy agent's log at the level TRACE.
    private const int LinesMax = 512;

    private readonly Channel<string> _lines = Channel.CreateBounded<string>(LinesMax);
    private long _dropped;

    public LogLevel LevelMin => levelMin;

    public bool AsJson => asJson;

    /// <summary>The lines, each with its line break. It completes when the agent stops. One reader.</summary>
    public ChannelReader<string> Lines => _lines.Reader;

    /// <summary>How many lines were dropped since the last call.</summary>
    public long TakeDropped() => Interlocked.Exchange(ref _dropped, 0);

    /// <summary>Adds a line, from any thread, without waiting.</summary>
    public void Offer(string line)
    {
        if (!_lines.Writer.TryWrite(line))
        {
            Interlocked.Increment(ref _dropped);
        }
    }

    /// <summary>Signals that no more lines will be added.</summary>
    public void Complete() => _lines.Writer.TryComplete();

    public void Dispose() => end(this);
}
