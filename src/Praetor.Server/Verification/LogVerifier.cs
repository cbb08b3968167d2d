using Microsoft.Extensions.Logging;
using Praetor.Consensus.Driver;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Leadership;
using Praetor.Server.Requests;
using Praetor.ServerCalls;
using Praetor.State;

namespace Praetor.Server.Verification;

/// <summary>
/// Detects damaged and diverging logs (<c>raft_logstore.verification</c>). Each server reads the new entries from its
/// disk, and the leader compares their checksums with its own. The verifier only reports, and writes no log entries.
/// The cluster may therefore contain Consul servers, which are skipped.
/// </summary>
internal sealed partial class LogVerifier(
    RaftNode raft,
    StateStore store,
    ServerDirectory directory,
    ServerSettings settings,
    ServerSeams seams,
    Lazy<VerifierMetrics> metrics
)
{
    // A follower that takes longer is skipped until the next round.
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(10);

    private readonly ILogger _logger = seams.Loggers.CreateLogger<LogVerifier>();

    // The last entry that this server has verified, in any of its terms.
    private ulong _verified;

    public void AddTo(LeaderTasks tasks)
    {
        if (settings.LogVerificationInterval is { } interval)
        {
            tasks.Add("log-verifier", term => RunAsync(interval, term));
        }
    }

    private async Task RunAsync(TimeSpan interval, CancellationToken term)
    {
        while (true)
        {
            // Read before the pause, so that healthy followers have these entries when they are asked.
            var last = raft.View.Stored.Last.Value;
            await Task.Delay(interval, seams.Time, term);
            var (first, followers) = (Math.Max(_verified + 1, raft.View.Stored.First.Value), Followers());
            for (; first <= last; first = _verified + 1)
            {
                var range = new LogChecksumRequest
                {
                    FirstIndex = first,
                    LastIndex = Math.Min(last, first + LogChecksums.EntriesMax - 1),
                };
                await VerifyAsync(range, followers, term);
                _verified = range.LastIndex;
            }
        }
    }

    private List<ServerMember> Followers() =>
        [
            .. raft
                .View.Configuration.Servers.Select(it => directory.Find(it)?.Server)
                .OfType<ServerMember>()
                .Where(it => it.IsPraetor && it.Name != settings.NodeName),
        ];

    /// <summary>Compares one range, and removes unresponsive followers from the list.</summary>
    private async ValueTask VerifyAsync(LogChecksumRequest range, List<ServerMember> followers, CancellationToken term)
    {
        term.ThrowIfCancellationRequested();
        var own = LogChecksums.Read(raft, range);
        Report(settings.NodeName, range, own, own.Checksum);
        foreach (var follower in followers.ToArray())
        {
            if ((await RequestAsync(follower, range, term)).TryGet(out var reply, out var error))
            {
                Report(follower.Name, range, reply, own.Checksum);
            }
            else
            {
                LogSkipped(_logger, follower.Name, error.Text);
                followers.Remove(follower);
            }
        }
    }

    private ValueTask<RpcResult<LogChecksumReply>> RequestAsync(
        ServerMember follower,
        LogChecksumRequest range,
        CancellationToken term
    )
    {
        var request = range with { Token = store.View().ServerSecret };
        return CallDeadline.RunAsync(
            ended => seams.Remote.CallAsync(follower.Address, VerificationMethods.LogChecksum, request, ended),
            ResponseTimeMax,
            seams.Time,
            term
        );
    }

    private void Report(string server, LogChecksumRequest range, LogChecksumReply reply, string expected)
    {
        if (reply.ReadError.Length > 0)
        {
            metrics.Value.FoundUnreadable();
            LogFailed(_logger, server, range.FirstIndex, range.LastIndex, reply.ReadError);
        }
        else if (reply.Checksum.Length == 0 || expected.Length == 0)
        {
            LogNotCompared(_logger, server, range.FirstIndex, range.LastIndex);
        }
        else if (reply.Checksum != expected)
        {
            metrics.Value.FoundDifferent();
            LogFailed(_logger, server, range.FirstIndex, range.LastIndex, "the entries differ from the leader's");
        }
        else
        {
            metrics.Value.Verified();
            LogVerified(_logger, server, range.FirstIndex, range.LastIndex);
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "verification checksum FAILED; compare the servers with 'operator state-hash' and replace the faulty one: server={Server} rangeStart={First} rangeEnd={Last} error={Error}"
    )]
    private static partial void LogFailed(ILogger logger, string server, ulong first, ulong last, string error);

    [LoggerMessage(LogLevel.Debug, "verification checksum OK: server={Server} rangeStart={First} rangeEnd={Last}")]
    private static partial void LogVerified(ILogger logger, string server, ulong first, ulong last);

    [LoggerMessage(
        LogLevel.Debug,
        "A range of the log is not verified, because the server or the leader lacks it: server={Server} rangeStart={First} rangeEnd={Last}"
    )]
    private static partial void LogNotCompared(ILogger logger, string server, ulong first, ulong last);

    [LoggerMessage(
        LogLevel.Warning,
        "The log of a server is not verified in this round: server={Server} error={Error}"
    )]
    private static partial void LogSkipped(ILogger logger, string server, string error);
}
