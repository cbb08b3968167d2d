using System.Globalization;
using Praetor.Foundation.Loops;
using Praetor.Model.RemoteExecution;

namespace Praetor.Agent.RemoteExecution;

/// <summary>
/// Buffers the output of one command for up to half a second or 4 KiB, and writes it to numbered KV entries. While
/// there is no output, periodic empty entries show <c>consul exec</c> that the command is still running.
/// </summary>
internal sealed class RemoteOutput : IAsyncDisposable
{
    private const int PieceBytesMax = 4 * 1024;
    private static readonly TimeSpan DelayMax = TimeSpan.FromMilliseconds(500);

    // Each entry is a Raft write, so a tiny -wait must not cause more than 20 of them per second.
    private static readonly TimeSpan DelayMin = TimeSpan.FromMilliseconds(50);

    private readonly RemoteExecRequest _request;
    private readonly RemoteReports _reports;
    private readonly TimeSpan _silenceMax;
    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _ended;

    // Held while an entry is written. Guards the fields below.
    private readonly AsyncSlots _writing = new(1);
    private readonly MemoryStream _gathered = new();
    private readonly Task _flushing;
    private long _writtenAt;
    private int _number;

    public RemoteOutput(
        RemoteExecRequest request,
        RemoteReports reports,
        TimeSpan silenceMax,
        TimeProvider time,
        CancellationToken stopping
    )
    {
        (_request, _reports, _silenceMax, _time) = (request, reports, silenceMax, time);
        _ended = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        _writtenAt = time.GetTimestamp();
        _flushing = FlushRegularlyAsync();
    }

    /// <summary>
    /// Whether a write has failed, after which all output is discarded. The command keeps running, because a lost leader
    /// must not interrupt a package upgrade on every node.
    /// </summary>
    public bool IsLost { get; private set; }

    private CancellationToken Ended => _ended.Token;

    /// <summary>Adds output. It waits while a full chunk is written, so that a command cannot exhaust memory.</summary>
    public async ValueTask AddAsync(ReadOnlyMemory<byte> output, CancellationToken cancellationToken)
    {
        await _writing.AcquireAsync(cancellationToken);
        try
        {
            while (!output.IsEmpty)
            {
                var taken = Math.Min(output.Length, PieceBytesMax - (int)_gathered.Length);
                _gathered.Write(output.Span[..taken]);
                output = output[taken..];
                if (_gathered.Length == PieceBytesMax)
                {
                    await WriteLockedAsync();
                }
            }
        }
        finally
        {
            _writing.Release();
        }
    }

    /// <summary>Flushes the remaining output after the command has exited.</summary>
    public async ValueTask EndAsync()
    {
        await _writing.AcquireAsync(Ended);
        try
        {
            if (_gathered.Length > 0)
            {
                await WriteLockedAsync();
            }
        }
        finally
        {
            _writing.Release();
        }
    }

    public async ValueTask DisposeAsync()
    {
        _ended.Cancel();
        await _flushing;
        _ended.Dispose();
        await _gathered.DisposeAsync();
    }

    private async Task FlushRegularlyAsync()
    {
        // The operator's command gives up after twice the silence, so a heartbeat may be only a little late.
        var delay =
            _silenceMax > TimeSpan.Zero
                ? TimeSpan.FromTicks(Math.Clamp(_silenceMax.Ticks / 4, DelayMin.Ticks, DelayMax.Ticks))
                : DelayMax;
        try
        {
            while (true)
            {
                await Task.Delay(delay, _time, Ended);
                await _writing.AcquireAsync(Ended);
                try
                {
                    var isSilent = _silenceMax > TimeSpan.Zero && _time.GetElapsedTime(_writtenAt) >= _silenceMax;
                    if (_gathered.Length > 0 || isSilent)
                    {
                        await WriteLockedAsync();
                    }
                }
                finally
                {
                    _writing.Release();
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The command has ended, or the agent is stopping.
        }
    }

    /// <summary>Writes the buffer, even if it is empty. The caller must hold <c>_writing</c>.</summary>
    private async ValueTask WriteLockedAsync()
    {
        var report = string.Create(CultureInfo.InvariantCulture, $"out/{_number++:x5}");
        var piece = _gathered.ToArray();
        _gathered.SetLength(0);
        _writtenAt = _time.GetTimestamp();
        IsLost = IsLost || !await _reports.WriteAsync(_request, report, piece, Ended);
    }
}
