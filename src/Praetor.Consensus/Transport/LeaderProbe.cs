using Microsoft.Extensions.Logging;
using Praetor.Consensus.Core;
using Praetor.Foundation.Loops;

namespace Praetor.Consensus.Transport;

/// <summary>
/// Finds out whether the leader's process has ended, after it closed its connections to this server. If it has, this
/// server need not wait for the election timeout. If only the connection broke, the leader may still rely on this
/// server not voting for another.
/// </summary>
/// <remarks>
/// A refused connection alone is no proof, because a firewall refuses connections too. So the probe runs only after an
/// orderly close (a TCP FIN), which comes from the leader's host. A firewall breaks a connection with a reset.
/// </remarks>
internal sealed partial class LeaderProbe(
    IRaftDialer dialer,
    Action<RaftInput.LeaderEnded> report,
    TimeProvider time,
    ILogger logger
)
{
    // A killed process closes its sockets one by one, so its listener may briefly accept new connections. On an
    // overloaded host this takes longer, and giving up too early would cost an election timeout.
    private const int AttemptsMax = 200;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan OpenMin = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan DialMax = TimeSpan.FromSeconds(1);

    private int _isRunning;

    /// <summary>Reports that the leader of a term has ended, if no process listens at its address.</summary>
    public async Task RunAsync(ServerId leader, Term term, string address, CancellationToken stopping)
    {
        if (Interlocked.Exchange(ref _isRunning, 1) == 1)
        {
            return; // Its other connection was closed too.
        }

        try
        {
            for (var attempt = 0; attempt < AttemptsMax && !await StaysOpenAsync(address, stopping); attempt++)
            {
                await Task.Delay(Pause, time, stopping);
            }
        }
        catch (ConnectionRefusedException)
        {
            LogLeaderEnded(logger, leader, address);
            report(new RaftInput.LeaderEnded(leader, term));
        }
        finally
        {
            Volatile.Write(ref _isRunning, 0);
        }
    }

    /// <summary>
    /// Whether the leader accepts a connection and keeps it open. Throws if the connection is refused.
    /// </summary>
    private async ValueTask<bool> StaysOpenAsync(string address, CancellationToken stopping)
    {
        using var timeout = new ResettableTimeout(DialMax, time, stopping);
        try
        {
            await using var stream = await dialer.DialAsync(address, timeout.Token);
            timeout.Restart(OpenMin);
            return await stream.ReadAsync(new byte[1], timeout.Token) > 0;
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            return true; // The leader is alive, or does not respond at all.
        }
        catch (IOException broken) when (broken is not ConnectionRefusedException)
        {
            return false; // A process that is ending breaks off the TLS handshake, for as long as its listener is open.
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The leader {Leader} at {Address} has closed its connections and no longer listens: starting an election"
    )]
    private static partial void LogLeaderEnded(ILogger logger, ServerId leader, string address);
}
