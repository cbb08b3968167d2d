using System.Buffers;
using System.Text;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Logging;

namespace Praetor.Agent.Audit;

/// <summary>
/// Queues and writes the events of one sink. Events are dropped if the queue is full or the write fails. The number of
/// dropped events is logged, and is written to the sink with the next batch.
/// </summary>
/// <param name="name">The sink's name, for logs.</param>
/// <param name="write">Appends whole lines. May block, and throws <see cref="IOException"/>.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">Where drops are reported.</param>
public sealed partial class AuditWriter(
    string name,
    Action<string> write,
    TimeProvider time,
    ILogger<AuditWriter> logger
)
{
    /// <summary>Covers a disk stall of four seconds at a thousand requests a second.</summary>
    internal const int QueueMax = 8192;

    // Keeps a batch below the large object heap, and a file close to its rotate_bytes.
    private const int BatchBytes = 32 * 1024;

    // While servers hang, the resolution of a token takes up to a minute, and all later events wait behind it.
    private static readonly TimeSpan CallerWaitMax = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan QueueCheckInterval = TimeSpan.FromMilliseconds(50);

    private readonly Channel<(DateTimeOffset At, AuditEntry Entry)> _queue = Channel.CreateBounded<(
        DateTimeOffset,
        AuditEntry
    )>(QueueMax);
    private readonly ArrayBufferWriter<byte> _lines = new();
    private long _dropped;
    private bool _hasFailed;

    private readonly RateLimitedLog _reports = new(time, TimeSpan.FromMinutes(1));

    /// <summary>The journal's events use only a quarter of the queue, because the events of requests cannot wait.</summary>
    internal bool HasRoom => _queue.Reader.Count < QueueMax / 4;

    /// <summary>Writes events until the agent stops, and then drains the queue. May block its thread.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        using var closing = stopping.Register(() => _queue.Writer.TryComplete());
        while (await _queue.Reader.WaitToReadAsync(CancellationToken.None))
        {
            _lines.ResetWrittenCount();
            var count = 0;
            for (; _lines.WrittenCount < BatchBytes && _queue.Reader.TryRead(out var next); count++)
            {
                switch (next.Entry)
                {
                    case AuditEvent request:
                        AuditJson.WriteEvent(
                            _lines,
                            next.At,
                            request,
                            await ResolveCallerAsync(next.At, request, stopping)
                        );
                        break;
                    case AuditedChange change:
                        AuditJson.WriteChange(_lines, next.At, change.Event);
                        break;
                    case AuditedGap gap:
                        AuditJson.WriteGap(_lines, next.At, gap.LastIndex);
                        break;
                }
            }

            WriteBatch(count);
        }
    }

    /// <summary>
    /// Logs the number of lost events when the agent exits before <see cref="RunAsync"/> has finished.
    /// </summary>
    public void ReportUnwritten() =>
        LogDropped(
            logger,
            name,
            Interlocked.Read(ref _dropped) + _queue.Reader.Count,
            "the agent stopped while a write was blocked"
        );

    internal void Add(DateTimeOffset at, AuditEntry audited)
    {
        if (!_queue.Writer.TryWrite((at, audited)))
        {
            Drop(1, "the sink cannot keep up with the request rate");
        }
    }

    /// <summary>
    /// Waits for the token's resolution. Returns null if it fails, or if it is still pending when the event gets too
    /// old, the queue is half full or the agent stops.
    /// </summary>
    private async ValueTask<Authorizer?> ResolveCallerAsync(
        DateTimeOffset at,
        AuditEvent audited,
        CancellationToken stopping
    )
    {
        while (!audited.Caller.IsCompleted)
        {
            if (
                stopping.IsCancellationRequested
                || _queue.Reader.Count >= QueueMax / 2
                || time.GetUtcNow() - at >= CallerWaitMax
            )
            {
                return null;
            }

            await Task.WhenAny(audited.Caller, Task.Delay(QueueCheckInterval, time, stopping));
        }

        return
            !audited.Caller.IsCanceled && (await audited.Caller.WaitAsync(stopping)).TryGet(out var permissions, out _)
            ? permissions
            : null;
    }

    private void WriteBatch(int count)
    {
        var dropped = Interlocked.Exchange(ref _dropped, 0);
        if (dropped > 0)
        {
            AuditJson.WriteDropped(_lines, time.GetUtcNow(), dropped);
        }

        try
        {
            // A failed write may have left half a line.
            write((_hasFailed ? "\n" : "") + Encoding.UTF8.GetString(_lines.WrittenSpan));
            _hasFailed = false;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // A closed standard output causes the UnauthorizedAccessException.
            _hasFailed = true;
            Drop(dropped + count, failure.Message);
        }
    }

    internal void Drop(long count, string reason)
    {
        var total = Interlocked.Add(ref _dropped, count);
        if (_reports.IsDue(out _))
        {
            LogDropped(logger, name, total, reason);
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "Audit events are dropped; check the sink's disk, or add an audit.filter: sink={Sink} dropped={Dropped} error={Reason}"
    )]
    private static partial void LogDropped(ILogger logger, string sink, long dropped, string reason);
}
