using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Core;
using Praetor.Foundation.Loops;

namespace Praetor.Consensus.Transport;

/// <summary>
/// Sends the core's requests and snapshots to the other servers. Entries have their own connection, because they must
/// not hold up heartbeats and votes. <see cref="Send"/> and <see cref="SendSnapshot"/> belong to the core's loop and
/// never wait. Each link, snapshot and probe has a thread of its own, so that requests which fill the thread pool
/// cannot cost the leader its lease.
/// </summary>
internal sealed class RaftTransport(TransportOptions options)
{
    // Each server needs only a few jobs: a link when it is added or moves, and a snapshot when it lags.
    private const int JobsMax = 4096;

    private readonly Dictionary<ServerId, PeerLink> _links = [];

    private readonly Channel<Func<CancellationToken, Task>> _jobs = Channel.CreateBounded<
        Func<CancellationToken, Task>
    >(new BoundedChannelOptions(JobsMax) { SingleReader = true });

    // The configuration at the last request. The connections use it on other threads to validate replies.
    private volatile ServerConfiguration _raftPeers = ServerConfiguration.Empty;

    /// <summary>Sends a request; it is lost if the server cannot be reached.</summary>
    /// <param name="request">The request.</param>
    /// <param name="raftPeers">Provides the receiver's address.</param>
    public void Send(RaftMessage request, ServerConfiguration raftPeers)
    {
        _raftPeers = raftPeers;
        if (request is RaftMessage.RequestVote { IsPreVote: true } preVote && !CanRequestPreVote(preVote, raftPeers))
        {
            return;
        }

        if (FindAddress(request.To, raftPeers) is { } address)
        {
            LinkTo(request.To, address).Send(request);
        }
    }

    /// <summary>Sends the newest snapshot in the background. The core receives the result as an input.</summary>
    public void SendSnapshot(SnapshotSend send, ServerConfiguration raftPeers) =>
        Start(stopping => options.Snapshots.SendAsync(send, FindAddress(send.Peer, raftPeers), raftPeers, stopping));

    /// <summary>A leader has closed a connection to this server. May be called from any thread.</summary>
    public void LeaderDisconnected(ServerId leader, Term term, ServerConfiguration raftPeers)
    {
        if (FindAddress(leader, raftPeers) is { } address)
        {
            Start(stopping => options.LeaderProbe.RunAsync(leader, term, address, stopping));
        }
    }

    /// <summary>Closes the connections to servers that have left the configuration.</summary>
    public void Follow(ServerConfiguration raftPeers)
    {
        foreach (var (id, link) in _links.ToList())
        {
            if (raftPeers.Find(id) is null)
            {
                link.Close();
                _links.Remove(id);
            }
        }
    }

    /// <summary>
    /// Runs the connections until stopping. An unexpected exception in one of them ends them all, and is thrown.
    /// </summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var running = new List<Task>();
        try
        {
            while (await _jobs.Reader.WaitToReadAsync(stopping))
            {
                running.RemoveAll(static job => job.IsCompletedSuccessfully);
                while (_jobs.Reader.TryRead(out var job))
                {
                    running.Add(ObserveAsync(job, ending.Token));
                }
            }
        }
        finally
        {
            ending.Cancel(); // Only cancellation stops the connections.
            await Task.WhenAll(running);
        }
    }

    private async Task ObserveAsync(Func<CancellationToken, Task> job, CancellationToken stopping)
    {
        try
        {
            await options.Threads.RunAsync("raft-out", job, stopping);
        }
        catch (OperationCanceledException)
        {
            // The node is stopping, or the server has left the configuration.
        }
        catch (Exception unexpected)
        {
            // A bug: the node must not run on without a connection to that server.
            _jobs.Writer.TryComplete(unexpected);
        }
    }

    private void Start(Func<CancellationToken, Task> job) =>
        // This fails only while the node is stopping.
        _jobs.Writer.TryWrite(job);

    /// <summary>
    /// Prefers gossip's address for a live server, because gossip learns of a move first. For a failed server, gossip
    /// keeps an old address, and the configuration may have a newer one.
    /// </summary>
    private string? FindAddress(ServerId server, ServerConfiguration raftPeers)
    {
        var configured = raftPeers.Find(server)?.Address;
        return options.Peers?.Find(server, configured) is { } peer && (peer.IsAlive || configured is null)
            ? peer.Address
            : configured;
    }

    /// <summary>
    /// Whether a server supports pre-votes. A server that does not support them counts as granting the pre-vote while
    /// gossip reports it as alive. The real election then requests its vote.
    /// </summary>
    private bool CanRequestPreVote(RaftMessage.RequestVote preVote, ServerConfiguration raftPeers)
    {
        if (options.Peers?.Find(preVote.To, raftPeers.Find(preVote.To)?.Address) is not { SupportsPreVote: false } peer)
        {
            return true;
        }

        if (peer.IsAlive)
        {
            options.Granted(
                new RaftMessage.VoteReply(preVote.To, preVote.From, preVote.Term) { IsGranted = true, IsPreVote = true }
            );
        }

        return false;
    }

    private PeerLink LinkTo(ServerId server, string address)
    {
        if (_links.TryGetValue(server, out var link) && link.Address == address)
        {
            return link;
        }

        link?.Close();
        var outgoing = new OutgoingOptions
        {
            Peer = server,
            Address = address,
            RaftPeers = () => _raftPeers,
            Dialer = options.Dialer,
            Codec = options.Codec,
            ReceiveAsync = options.ReceiveAsync,
            Time = options.Time,
            Logger = options.Logger,
        };
        link = _links[server] = new PeerLink(outgoing);
        Start(link.RunAsync);
        return link;
    }

    /// <summary>The connections to one server.</summary>
    /// <remarks>
    /// A follower starts an early election only after the leader has closed a connection without a reset
    /// (<see cref="LeaderProbe"/>). When a process is killed, the kernel resets the connections that have unread
    /// replies, which under load may be both busy ones. So a leader also keeps an idle connection. It carries
    /// heartbeats only until the follower has replied to one in the current term.
    /// </remarks>
#pragma warning disable CA1001 // _closed has no timer and no wait handle; it may be cancelled after the link has ended.
    private sealed class PeerLink(OutgoingOptions options)
#pragma warning restore CA1001
    {
        private readonly OutgoingConnection _entries = new(options);
        private readonly OutgoingConnection _urgent = new(options);
        private readonly OutgoingConnection _idle = new(options);
        private readonly CancellationTokenSource _closed = new();

        public string Address => options.Address;

        public void Send(RaftMessage request)
        {
            (request is RaftMessage.AppendEntries ? _entries : _urgent).Send(request);
            if (request is RaftMessage.Heartbeat && _idle.LastResponseTerm != request.Term)
            {
                _idle.Send(request);
            }
        }

        public void Close() => _closed.Cancel();

        public async Task RunAsync(CancellationToken stopping)
        {
            using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping, _closed.Token);
            Task[] connections =
            [
                _entries.RunAsync(ending.Token),
                _urgent.RunAsync(ending.Token),
                _idle.RunAsync(ending.Token),
            ];
            await Task.WhenAny(connections);
            ending.Cancel(); // They exit only when cancelled, unless one fails.
            await Task.WhenAll(connections);
        }
    }
}

internal sealed record TransportOptions
{
    public required IRaftDialer Dialer { get; init; }

    /// <summary>
    /// If null, addresses come only from the Raft configuration, and all servers are assumed to support pre-vote.
    /// </summary>
    public required IRaftPeers? Peers { get; init; }

    public required MessageCodec Codec { get; init; }

    public required SnapshotSender Snapshots { get; init; }

    public required LeaderProbe LeaderProbe { get; init; }

    /// <summary>Passes a reply to the core, and waits if the core's inbox is full.</summary>
    public required Func<RaftMessage, CancellationToken, ValueTask> ReceiveAsync { get; init; }

    /// <summary>
    /// Receives the assumed pre-vote of a server that does not support pre-vote. The core's loop calls it, so it must
    /// not block.
    /// </summary>
    public required Action<RaftMessage> Granted { get; init; }

    public required ILoopThreads Threads { get; init; }

    public required TimeProvider Time { get; init; }

    public required ILogger Logger { get; init; }
}
