using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>
/// Owns the core. For each input it steps the core and performs the effects in this order: 1. the new view is
/// published, so that the reader of an event finds the change in the view; 2. packets go out, and streams are opened;
/// 3. waiting callers are completed; 4. lines go to the snapshot, and events to their reader; 5. changed keys go
/// to the <see cref="KeyringLoop"/>. Only after its write does the core respond to the query that changed them.
/// </summary>
internal sealed partial class PoolLoop
{
    /// <summary>How many inputs are processed before the time is read again; a full inbox takes eight rounds.</summary>
    private const int BatchMax = 128;

    /// <summary>
    /// Events that the reader has not taken yet. The reader never waits, so a full queue means that its loop is stuck.
    /// </summary>
    private const int EventsMax = 4096;

    private static readonly TimeSpan LogInterval = TimeSpan.FromSeconds(30);

    private readonly PoolOptions _options;
    private readonly PoolSeams _seams;
    private readonly PoolInbox _inbox;
    private readonly PoolStreams _streams;
    private readonly PoolPaths _paths;
    private readonly SnapshotLoop? _snapshot;
    private readonly PoolMetrics _metrics;
    private readonly ILogger _logger;
    private readonly long _started;
    private readonly SerfCore _core;
    private readonly SerfEffects _effects = new();
    private readonly PacketCodec _packets;
    private readonly PoolCompletions _waiting = new();
    private readonly RateLimitedLog _lostEvents;
    private readonly QueueWatch _queues;
    private readonly Channel<SerfEvent> _events = Channel.CreateBounded<SerfEvent>(
        new BoundedChannelOptions(EventsMax) { SingleReader = true, SingleWriter = true }
    );

    private volatile PoolView _view;

    private long _lastNumber;
    private PoolMembers _members;

    public PoolLoop(
        PoolOptions options,
        PoolSeams seams,
        PoolInbox inbox,
        PoolStreams streams,
        PoolPaths paths,
        SnapshotLoop? snapshot,
        SnapshotState? remembered,
        PoolMetrics metrics,
        ILogger logger
    )
    {
        (_options, _seams, _inbox, _streams, _paths) = (options, seams, inbox, streams, paths);
        (_snapshot, _metrics, _logger) = (snapshot, metrics, logger);
        _started = seams.Time.GetTimestamp();
        _packets = new PacketCodec(options.Layers, seams.Entropy);
        _lostEvents = new RateLimitedLog(seams.Time, LogInterval);
        _core = new SerfCore(
            options.Member with
            {
                Keyring = options.Layers.Keyring,
                PacketOverhead = _packets.Overhead,
                Admits = Admits,
            },
            seams.Random,
            TimeSpan.Zero,
            remembered
        );
        _queues = new QueueWatch(_core, options.Pool, metrics.Protocol, logger);
        _members = new PoolMembers(_core.Members.ByName);
        _view = NewView();
        Keys = new KeyringLoop(options, inbox, logger);
    }

    public KeyringLoop Keys { get; }

    /// <summary>The pool as of the last step; never waits.</summary>
    public PoolView View => _view;

    /// <summary>The pool's events in order. Only one reader is allowed.</summary>
    public ChannelReader<SerfEvent> Events => _events.Reader;

    private TimeSpan Now => _seams.Time.GetElapsedTime(_started);

    public async Task RunAsync(CancellationToken stopping)
    {
        // A full inbox wakes the loop too.
        using var timer = _seams.Threads.CreateTimer(() => _inbox.TryAdd(PoolInput.Wake.Instance));
        timer.FireIn(TimeSpan.Zero);
        try
        {
            while (await _inbox.Reader.WaitToReadAsync(stopping))
            {
                var began = _seams.Time.GetTimestamp();
                for (var n = 0; n < BatchMax && _inbox.Reader.TryRead(out var input); n++)
                {
                    Take(input);
                }

                if (Now >= _core.NextDeadline)
                {
                    using (_metrics.Round())
                    {
                        Step(SerfInput.Swim.Tick);
                    }
                }

                _queues.Check(Now);
                timer.FireIn(_core.NextDeadline - Now);
                _metrics.Busy(_seams.Time.GetElapsedTime(began));
            }
        }
        finally
        {
            _inbox.Close();
            _waiting.CancelAll();
            _events.Writer.TryComplete();
        }
    }

    private void Take(PoolInput input)
    {
        switch (input)
        {
            case PoolInput.Swim swim:
                Step(new SerfInput.Swim(swim.Input));
                break;
            case PoolInput.StreamMessage incoming:
                Step(new SerfInput.Swim(new SwimInput.StreamRequested(++_lastNumber, incoming.Message)), incoming);
                break;
            case PoolInput.StreamFinished finished:
                Step(new SerfInput.Swim(finished.Outcome));
                finished.Taken.TrySetResult(true);
                break;
            case PoolInput.Request request:
                request.Done.TrySetResult(Step(request.Input));
                break;
            case PoolInput.Join join:
                _waiting.Add(++_lastNumber, join.Done);
                Step(new SerfInput.Join(_lastNumber, join.Address, join.IgnoresOldEvents) { Node = join.Node });
                break;
            case PoolInput.Leave leave:
                _waiting.Add(leave.Done);
                Step(new SerfInput.Leave());
                break;
            case PoolInput.StartQuery start:
                StartQuery(start);
                break;
        }
    }

    private void StartQuery(PoolInput.StartQuery start)
    {
        var number = ++_lastNumber;
        var members = CountPresent();
        _waiting.Add(number, new PendingQuery(members, start.EndsWithLastResponse, start.Done));
        var query = start.Query;
        var request = new SerfInput.StartQuery(number, query.Name, query.Payload)
        {
            Filters = QueryFilter.Encode(query.Nodes, query.Tags),
            WantsAcks = query.WantsAcks,
            RelayFactor = query.RelayFactor,
            Timeout = query.Timeout,
        };
        if (Step(request) is { } rejection)
        {
            _waiting.Reject(number, rejection);
        }
    }

    /// <summary>Counts the members that can respond to a query: the alive and suspect ones, as in memberlist.</summary>
    private int CountPresent() => _core.Swim.Table.Nodes.Count(static node => !node.IsGone);

    private string? Step(SerfInput input, PoolInput.StreamMessage? incoming = null)
    {
        _effects.Clear();
        var rejection = _core.Step(input, Now, _effects);
        PublishView();
        Perform(incoming);
        return rejection;
    }

    private void Perform(PoolInput.StreamMessage? incoming)
    {
        // 2.
        foreach (var packet in _effects.Swim.Packets)
        {
            var bytes = _packets.Seal(packet.Messages, packet.WithChecksum);
            if (_paths.TrySend(bytes, packet.To, packet.Node))
            {
                _metrics.PacketSent(bytes.Length);
                foreach (var message in packet.Messages)
                {
                    _metrics.Protocol.MessageSent(message.Span);
                }
            }
        }

        foreach (var stream in _effects.Swim.Streams)
        {
            _streams.Open(stream);
        }

        // 3.
        incoming?.Response.TrySetResult(_effects.Swim.Responses is [var response, ..] ? response.Message : null);
        foreach (var join in _effects.Swim.Joins)
        {
            _waiting.Joined(join);
        }

        if (_core.HasLeft)
        {
            _waiting.Left();
        }

        // 4.
        if (_effects.Snapshot.Count > 0)
        {
            _snapshot?.Add(_effects.Snapshot);
        }

        foreach (var happened in _effects.Events)
        {
            HandOn(happened);
        }

        foreach (var notice in _effects.Swim.Notices)
        {
            if (notice.Kind == SwimNoticeKind.OnlyStreamsPass && _paths.Packets?.TryClose(notice.Node) == true)
            {
                LogTunnelReplaced(_logger, _options.Pool, notice.Node);
            }
            else
            {
                Log(notice);
            }
        }

        foreach (var measurement in _effects.Swim.Measurements)
        {
            _metrics.Protocol.Take(measurement);
        }

        if (_effects.Rejected > 0)
        {
            _metrics.RejectedInside(_effects.Rejected);
        }
    }

    private void HandOn(SerfEvent happened)
    {
        if (happened is SerfEvent.KeysChanged changed)
        {
            Keys.Add(changed.Ticket);
        }

        if (_waiting.TryTake(happened))
        {
            return;
        }

        Log(happened);
        _metrics.Happened(happened);
        if (_events.Writer.TryWrite(happened))
        {
            _metrics.EventHandedOn();
            return;
        }

        _metrics.EventDropped();
        if (_lostEvents.IsDue(out var before))
        {
            LogEventsLost(_logger, _options.Pool, before);
        }
    }

    private bool Admits(SerfMember member) =>
        AllowedSources.Contains(_options.AllowedNetworks, member.Address)
        && (_options.Member.Admits?.Invoke(member) ?? true);

    /// <summary>1. Publishes a new view; the member list is reused if it has not changed.</summary>
    private void PublishView()
    {
        if (!_members.Are(_core.Members.ByName))
        {
            _members = new PoolMembers(_core.Members.ByName);
        }

        _view = NewView();
    }

    private PoolView NewView() =>
        new(_members)
        {
            Place = _core.Coordinates?.Place,
            Places = _core.Places,
            Suspects = _core.Swim.Claims.SuspectNames,
            IsNameTaken = _core.Swim.IsNameTaken,
            SecondAddresses = _core.Swim.Claims.SecondAddresses,
            Numbers = new PoolNumbers
            {
                IsEncrypted = _options.Layers is { Keyring: not null, VerifiesOutgoing: true },
                HealthScore = _core.Swim.Awareness.Score,
                MemberTime = _core.Clock.Time,
                EventTime = _core.Events.Clock.Time,
                QueryTime = _core.Queries.Clock.Time,
                IntentQueue = _core.Intents.Count,
                EventQueue = _core.Events.Waiting,
                QueryQueue = _core.Queries.Waiting,
                CoordinateResets = _core.Coordinates?.Resets ?? 0,
            },
        };
}
