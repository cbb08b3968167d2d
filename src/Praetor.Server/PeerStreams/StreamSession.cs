using System.Globalization;
using System.Threading.Channels;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Model.PeerStreams;
using Praetor.Model.Protos;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;
using Praetor.State.Watches;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// Runs one peering stream, as dialer or acceptor. Three loops run until one of them ends the session. The writer sends
/// replies, heartbeats and the resources from <see cref="ExportFeed"/>. The reader imports resources
/// (StreamSession.Reading.cs). The third loop watches the peering's record. The reader never waits for the writer,
/// because two peers with full buffers would deadlock.
/// </summary>
internal sealed partial class StreamSession
{
    // The session ends above this many queued items. At first, a peer may send two resources for each name before it
    // reads a reply.
    private const int UnsentMax = 4 * SizeLimits.Peers.Names;

    // At most this many responses are sent between two resources.
    private const int ResponsesAtOnce = 256;

    // The same interval and timeout as in Consul.
    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan HeartbeatTimeout = TimeSpan.FromMinutes(2);

    // The timeout for a session's last message, in case the peer is not reading.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    private readonly Peering _peering;
    private readonly IPeerCall _stream;
    private readonly StreamParts _parts;
    private readonly Importer _importer;
    private readonly CancellationToken _term;
    private readonly long _epoch;
    private readonly Channel<Work> _outbox = Channel.CreateUnbounded<Work>();
    private readonly Channel<bool> _changes = Channel.CreateBounded<bool>(1);
    private StreamOutcome? _outcome;
    private long _lastHeartbeat;

    // Why a send failed. The failure ends the session only at the next heartbeat, because the reader usually learns a
    // better reason first, such as a Terminated message.
    private CallStatus? _unsendable;

    /// <param name="peering">The stored peering.</param>
    /// <param name="stream">The caller closes it afterwards.</param>
    /// <param name="pace">The rate limit that all streams of the peering share.</param>
    /// <param name="parts">The server.</param>
    /// <param name="term">Cancelled when this server no longer leads.</param>
    public StreamSession(Peering peering, IPeerCall stream, TokenBucket pace, StreamParts parts, CancellationToken term)
    {
        (_peering, _stream, _parts, _term) = (peering, stream, parts, term);
        (_epoch, _lastHeartbeat) = (parts.Store.View().Version.Epoch, parts.Time.GetTimestamp());
        _importer = new Importer(peering, pace, parts);
    }

    /// <summary>
    /// Whether the stream has connected. A dialer knows this only after the acceptor's first message.
    /// </summary>
    private bool WasConnected { get; set; }

    /// <summary>Whether a heartbeat is overdue. From any thread.</summary>
    public bool IsSilent => Silence > HeartbeatInterval + Grace;

    private TimeSpan Silence => _parts.Time.GetElapsedTime(Volatile.Read(ref _lastHeartbeat));

    private bool IsOver => Volatile.Read(ref _outcome) is not null;

    /// <summary>Runs the session. No proposal of the session is pending when this method returns.</summary>
    /// <param name="open">
    /// The dialer's opening message. Null for an acceptor, which has already read that message.
    /// </param>
    public async Task<StreamOutcome> RunAsync(PeerOpen? open)
    {
        using var grace = new ResettableTimeout(Timeout.InfiniteTimeSpan, _parts.Time, _term);
        using var reading = CancellationTokenSource.CreateLinkedTokenSource(grace.Token);
        using var lost = _term.Register(() => End(StreamOutcome.NotLeader));
        using var heartbeats = _parts.Time.CreateTimer(_ => Beat(), null, HeartbeatInterval, HeartbeatInterval);
        using var feed = new ExportFeed(
            _parts.Settings.Datacenter,
            _peering.Name,
            change => Post(new(null, _ => change()))
        );
        if (!_peering.IsDialer)
        {
            NoteConnected();
        }

        var writer = GuardAsync(() => WriteAsync(open, feed, grace.Token));
        var reader = GuardAsync(() => ReadAsync(reading.Token));
        var outcome = await WatchAsync();

        grace.Restart(Grace);
        await writer;
        // A dialer that cancels its call may lose its last message, so it waits until the acceptor has closed the
        // stream.
        if (outcome == StreamOutcome.Deleted && _stream is IDialedCall dialed)
        {
            await dialed.CompleteAsync();
        }
        else
        {
            reading.Cancel();
        }

        await reader;
        return outcome with { WasConnected = WasConnected };
    }

    /// <summary>Ends the session, unless it has ended for another reason. From any thread; does not wait.</summary>
    public void End(StreamOutcome outcome)
    {
        Interlocked.CompareExchange(ref _outcome, outcome, null);
        _outbox.Writer.TryComplete();
        _changes.Writer.TryComplete();
    }

    private async Task<StreamOutcome> WatchAsync()
    {
        while (true)
        {
            using var watch = new WatchSet();
            if (OutcomeInState(watch) is { } ended)
            {
                End(ended);
            }

            if (Volatile.Read(ref _outcome) is { } outcome)
            {
                return outcome;
            }

            watch.Changed.GetAwaiter().OnCompleted(() => _changes.Writer.TryWrite(true));
            await _changes.Reader.WaitToReadAsync(CancellationToken.None);
            _changes.Reader.TryRead(out _);
        }
    }

    private StreamOutcome? OutcomeInState(WatchSet? watch)
    {
        var view = _parts.Store.View();
        return view.PeeringById(watch, _peering.Id).Value switch
        {
            // A restore replaces the imported data. Abort, because the peer resends everything only on a new stream.
            _ when view.Version.Epoch != _epoch => StreamOutcome.Create(CallCode.Aborted, "a snapshot was restored"),
            { State: PeeringState.Terminated } => StreamOutcome.Terminated,
            null or { IsActive: false } => StreamOutcome.Deleted,
            { PeerId: var id } when id != _peering.PeerId => StreamOutcome.Create(
                CallCode.Aborted,
                "the peering has been established again with a different peering token"
            ),
            _ => null,
        };
    }

    private async Task WriteAsync(PeerOpen? open, ExportFeed feed, CancellationToken cancellationToken)
    {
        if (open is not null)
        {
            await SendAsync(open, cancellationToken);
        }

        // Subscribe even if the session has already ended, because Consul sends its rejections after these requests.
        string[] urls = [ResourceUrls.Instances, ResourceUrls.Names, ResourceUrls.Roots, ResourceUrls.Addresses];
        foreach (var url in _peering.IsDialer ? urls : urls[..^1])
        {
            await SendAsync(new PeerRequest(url) { PeerId = _peering.PeerId }, cancellationToken);
        }

        for (var nonce = 1U; !IsOver && _unsendable is null; )
        {
            await SendPostedAsync(feed, cancellationToken);
            if (!IsOver && feed.Next(_parts.Store.View()) is { } response)
            {
                await SendAsync(
                    response with
                    {
                        Nonce = nonce++.ToString("x8", CultureInfo.InvariantCulture),
                    },
                    cancellationToken
                );
                NoteSent(response);
            }
            else
            {
                await _outbox.Reader.WaitToReadAsync(cancellationToken);
            }
        }

        if (_outcome == StreamOutcome.Deleted)
        {
            await SendAsync(new PeerTerminated(), cancellationToken);
        }
    }

    private async ValueTask SendPostedAsync(ExportFeed feed, CancellationToken cancellationToken)
    {
        for (var count = 0; count < ResponsesAtOnce && !IsOver && _outbox.Reader.TryRead(out var work); count++)
        {
            work.Change?.Invoke(feed);
            if (work.Message is { } message)
            {
                await SendAsync(message, cancellationToken);
            }
        }
    }

    private async ValueTask SendAsync(PeerMessage message, CancellationToken cancellationToken)
    {
        var failure = _unsendable ?? await _stream.SendAsync(message, cancellationToken);
        if (failure == PeerLimits.TooLong && message is PeerResponse response)
        {
            _parts.Logger.LogTooLong(_peering.Name, response.Id, SizeLimits.Peers.MessageBytes);
        }
        else
        {
            Volatile.Write(ref _unsendable, failure);
        }
    }

    private void Post(Work work)
    {
        if (_outbox.Writer.TryWrite(work) && _outbox.Reader.Count > UnsentMax)
        {
            End(
                StreamOutcome.Create(CallCode.ResourceExhausted, "the peer keeps sending but does not read the replies")
            );
        }
    }

    private void Beat()
    {
        // A session cannot finish while an import waits for the disk. Report that, but keep the stream marked as
        // connected, so that the removal of its imported data cannot start.
        if (IsOver && Silence >= HeartbeatTimeout)
        {
            const string Reason = "an import is blocked on a write to the Raft log. Check the disks of the servers";
            Note(
                static (status, now) =>
                    status.IsConnected ? status.Ended(Reason, isError: true, now) with { IsConnected = true } : status
            );
        }

        var fault =
            Volatile.Read(ref _unsendable)
            ?? (WasConnected ? null : new CallStatus(CallCode.Unavailable, "the server does not respond"))
            ?? (Silence < HeartbeatTimeout ? null : new CallStatus(CallCode.Unknown, "heartbeat timeout"));
        if (fault is not null)
        {
            End(new StreamOutcome(fault));
        }

        Post(new(new PeerHeartbeat(), null));
    }

    /// <summary>Catches every exception, because a peer must not be able to crash the process.</summary>
    private async Task GuardAsync(Func<Task> loop)
    {
        try
        {
            await loop();
        }
        catch (OperationCanceledException)
        {
            End(StreamOutcome.NotLeader);
        }
        catch (Exception unexpected)
        {
            _parts.Logger.LogUnexpected(_peering.Name, unexpected);
            End(StreamOutcome.Create(CallCode.Internal, "unexpected exception; see the log of the leader"));
        }
    }

    private void NoteConnected()
    {
        WasConnected = true;
        Note(static (status, _) => status.Connected());
        _parts.Logger.LogConnected(_peering.Name);
    }

    private void NoteSent(PeerResponse response) =>
        Note(
            (status, now) =>
                status with
                {
                    LastSend = now,
                    Exported = (response.Resource as NamesResource)?.Names ?? status.Exported,
                }
        );

    private void Note(Func<PeerStreamStatus, DateTimeOffset, PeerStreamStatus> change) =>
        _parts.Note(_peering, change, _term);

    /// <summary>A work item for the writer loop: a message to send, or a change to the export feed.</summary>
    private readonly record struct Work(PeerMessage? Message, Action<ExportFeed>? Change);
}
