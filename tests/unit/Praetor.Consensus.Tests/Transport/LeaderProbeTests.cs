using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus.Core;
using Praetor.Consensus.Transport;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

/// <summary>
/// When a follower may take the leader's process for ended, and elect another before the election timeout.
/// </summary>
public sealed class LeaderProbeTests : IRaftDialer
{
    private readonly SimWorld _world = new(seed: 1);
    private readonly List<RaftInput.LeaderEnded> _reports = [];
    private Func<int, Stream> _dial = static _ => throw new IOException("no route to host");
    private int _dialled;

    [Fact]
    public void Leader_that_no_longer_listens_counts_as_exited()
    {
        _dial = static _ => throw new ConnectionRefusedException("connection refused");
        Assert.Equal([new RaftInput.LeaderEnded(new ServerId("b"), new Term(3))], Run());
    }

    /// <summary>
    /// Bug: with TLS the first broken handshake ended the probe, and each stop of a leader cost an election timeout.
    /// </summary>
    [Fact]
    public void Leader_that_aborts_handshakes_while_it_stops_is_probed_until_it_has_exited()
    {
        _dial = static attempt =>
            throw (attempt < 20 ? new IOException("handshake failed") : new ConnectionRefusedException("refused"));
        Assert.Single(Run());
        Assert.Equal(20, _dialled);
    }

    /// <summary>It may still lead for others, and rely on this server not to vote.</summary>
    [Fact]
    public void Unreachable_leader_does_not_count_as_exited() => Assert.Empty(Run());

    [Fact]
    public void Leader_that_keeps_the_new_connection_does_not_count_as_exited()
    {
        _dial = static _ => new SilentStream();
        Assert.Empty(Run());
        Assert.Equal(1, _dialled);
    }

    ValueTask<Stream> IRaftDialer.DialAsync(string address, CancellationToken cancellationToken) =>
        ValueTask.FromResult(_dial(++_dialled));

    private List<RaftInput.LeaderEnded> Run()
    {
        var probe = new LeaderProbe(this, _reports.Add, _world, NullLogger.Instance);
        _world.Run(
            () => probe.RunAsync(new ServerId("b"), new Term(3), "b:8300", CancellationToken.None),
            TimeSpan.FromMinutes(1)
        );
        return _reports;
    }

    /// <summary>A connection on which nothing arrives.</summary>
    private sealed class SilentStream : MemoryStream
    {
        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            var never = new TaskCompletionSource<int>();
            await using var ended = cancellationToken.UnsafeRegister(
                (_, token) => never.TrySetCanceled(token),
                state: null
            );
            return await never.Task;
        }
    }
}
