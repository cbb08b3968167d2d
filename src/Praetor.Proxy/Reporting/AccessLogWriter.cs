using System.Text;
using System.Threading.Channels;
using Praetor.Platform.Files;
using Praetor.Processes.Self;

namespace Praetor.Proxy.Reporting;

/// <summary>
/// Writes the lines of all access logs from one loop, so that no request waits for a disk or a pipe. Thread-safe.
/// </summary>
internal sealed class AccessLogWriter(ProxyLog log)
{
    // These names cannot collide with a file, because no path contains NUL.
    public const string StandardOutput = "\0out";
    public const string StandardError = "\0err";

    // The maximum size of the queue, in characters. Further lines are dropped with a warning.
    private const long WaitingLengthMax = 8 << 20;
    private const int BatchLinesMax = 1024;

    private readonly Channel<(string Sink, string Line)> _lines = Channel.CreateUnbounded<(string, string)>(
        new() { SingleReader = true }
    );
    private long _waitingLength;

    public void Write(string sink, string line)
    {
        if (
            Interlocked.Add(ref _waitingLength, line.Length) > WaitingLengthMax
            || !_lines.Writer.TryWrite((sink, line))
        )
        {
            Interlocked.Add(ref _waitingLength, -line.Length);
            log.LostAccessLog("the log output cannot keep up with the traffic");
        }
    }

    /// <summary>Writes lines until the proxy stops, and then drains the queue.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        await using var stop = stopping.Register(() => _lines.Writer.TryComplete());
        while (await _lines.Reader.WaitToReadAsync(CancellationToken.None))
        {
            List<(string Sink, string Line)> batch = [];
            while (batch.Count < BatchLinesMax && _lines.Reader.TryRead(out var next))
            {
                batch.Add(next);
                Interlocked.Add(ref _waitingLength, -next.Line.Length);
            }

            foreach (var lines in batch.GroupBy(static it => it.Sink, static it => it.Line))
            {
                Append(lines.Key, Encoding.UTF8.GetBytes(string.Concat(lines)));
            }
        }
    }

    /// <summary>A file is opened each time, so that it can be rotated without a signal.</summary>
    private void Append(string sink, byte[] lines)
    {
        try
        {
            using var stream = sink switch
            {
                StandardOutput or "/dev/stdout" => StandardStreams.OpenOutputLog(),
                StandardError or "/dev/stderr" => StandardStreams.OpenErrorLog(),
                _ => NonBlockingFile.OpenAppend(sink),
            };
            stream.Write(lines);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            log.LostAccessLog($"{sink.TrimStart('\0')}: {failure.Message}");
        }
    }
}
