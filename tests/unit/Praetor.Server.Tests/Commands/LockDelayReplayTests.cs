using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Sessions;
using Praetor.Server.Commands;
using Praetor.Server.Sessions;
using Praetor.Server.Verification;
using Praetor.State;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Server.Tests.Commands;

/// <summary>A start applies the log again, in much less time than lay between its entries.</summary>
public sealed class LockDelayReplayTests
{
    private const string First = "aaaaaaaa-0000-0000-0000-000000000000";
    private const string Second = "bbbbbbbb-0000-0000-0000-000000000000";

    private readonly ManualClock _clock = new();
    private readonly MemoryDisk _disk = new();
    private readonly LockDelays _delays;
    private readonly ServerStateMachine _machine;
    private ulong _index;

    public LockDelayReplayTests()
    {
        _disk.CreateDirectory("raft");
        _delays = new LockDelays(_clock);
        _machine = CreateMachine(_delays);
    }

    /// <summary>
    /// Bug: the delay began again at the start, and the next holder could not acquire its own key. A lock within the
    /// delay had passed the leader's check before the invalidation was applied: the first holder may still act, so the
    /// delay stays.
    /// </summary>
    [Theory]
    [InlineData(5.5, false)]
    [InlineData(0.01, true)]
    public void Lock_that_was_appended_after_the_lock_delay_clears_the_delay(double secondsLater, bool isDelayed)
    {
        Apply(Command.Encode(MessageType.Register, new RegisterRequest { Node = "n", Address = "10.0.0.1" }));
        Apply(SessionCommand(SessionOp.Create, First));
        Apply(SessionCommand(SessionOp.Create, Second));
        Assert.Equal(CommandResult.Done, Apply(LockCommand(First)));
        Apply(SessionCommand(SessionOp.Destroy, First));
        Assert.True(_delays.IsDelayed("k"));

        Assert.Equal(CommandResult.Done, Apply(LockCommand(Second), secondsLater));

        Assert.Equal(isDelayed, _delays.IsDelayed("k"));
    }

    /// <summary>Bug: a snapshot and a restart cancelled the delay, because its log entry was not replayed.</summary>
    [Fact]
    public async Task Lock_delay_continues_after_a_restart_from_a_snapshot()
    {
        Apply(Command.Encode(MessageType.Register, new RegisterRequest { Node = "n", Address = "10.0.0.1" }));
        Apply(SessionCommand(SessionOp.Create, First));
        Apply(LockCommand(First));
        Apply(SessionCommand(SessionOp.Destroy, First));
        using var snapshot = await TakeSnapshotAsync();
        _clock.Advance(TimeSpan.FromSeconds(4));

        var restarted = new LockDelays(_clock);
        CreateMachine(restarted).Restore(snapshot, new LogIndex(_index));

        Assert.Equal((true, false), (restarted.IsDelayed("k"), restarted.IsDelayed("other")));
        _clock.Advance(TimeSpan.FromSeconds(1));
        Assert.False(restarted.IsDelayed("k"));
        using var later = await TakeSnapshotAsync();
        Assert.False(_disk.FileExists(LockDelayFile.Path));
    }

    private ServerStateMachine CreateMachine(LockDelays delays) =>
        new(
            new StateStore(),
            delays,
            new InvalidationLog(_clock, NullLogger<InvalidationLog>.Instance),
            new StateHashes(),
            new ServerMetrics(meters: null, "dc1", _clock).Commands,
            NullLogger<ServerStateMachine>.Instance
        )
        {
            LockDelayFile = new LockDelayFile(delays, _disk, NullLogger<LockDelayFile>.Instance),
        };

    private async Task<MemoryStream> TakeSnapshotAsync()
    {
        var state = new MemoryStream();
        using var source = _machine.Snapshot();
        await source.WriteAsync(state, TestContext.Current.CancellationToken);
        state.Position = 0;
        return state;
    }

    private static ReadOnlyMemory<byte> SessionCommand(string op, string id) =>
        Command.Encode(
            MessageType.Session,
            new SessionRequest
            {
                Op = op,
                Session = new Session
                {
                    ID = id,
                    Node = "n",
                    LockDelay = GoDuration.FromSeconds(5),
                },
            }
        );

    private static ReadOnlyMemory<byte> LockCommand(string session) =>
        Command.Encode(
            MessageType.Kvs,
            new KvsRequest
            {
                Op = KvOp.Lock,
                Entry = new DirEntry { Key = "k", Session = session },
            }
        );

    /// <summary>Applies an entry that was appended ten seconds before the start, or so many seconds later.</summary>
    private CommandResult Apply(ReadOnlyMemory<byte> command, double secondsLater = 0) =>
        _machine.ApplyAlone(
            new LogEntry
            {
                Index = new LogIndex(++_index),
                Term = new Term(1),
                Type = LogEntryType.Command,
                Data = command,
                AppendedAt = GoTime.From(_clock.GetUtcNow().AddSeconds(secondsLater - 10)),
            }
        );
}
