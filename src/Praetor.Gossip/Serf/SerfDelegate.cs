using System.Buffers;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Coordinates;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Serf;

/// <summary>What Serf adds to memberlist: its messages, its state in push/pulls, its coordinates in acks.</summary>
/// <param name="core">The core that owns it.</param>
/// <param name="queues">The broadcast queues, the most urgent first.</param>
internal sealed class SerfDelegate(SerfCore core, BroadcastQueue[] queues) : ISwimDelegate
{
    /// <summary>
    /// The tag with the address that a member had before its restart, if it found that address vacant.
    /// </summary>
    public const string MovedFromTag = "praetor_moved_from";

    /// <summary>The version byte that precedes the coordinate in an ack's payload.</summary>
    private const byte PingVersion = 1;

    public bool Admits(SwimMember member)
    {
        // memberlist removes dead nodes after half a minute, Serf keeps members for days: so memberlist's limit is not
        // enough here.
        if (core.Members.Count >= core.Options.MembersMax && core.Members.Find(member.Name) is null)
        {
            core.Effects.Swim.Notices.Add(new SwimNotice(SwimNoticeKind.TooManyNodes, member.Name));
            return false;
        }

        var applicant = ToMember(member);
        if (
            core.Options.FindId?.Invoke(applicant) is { } id
            && core.Members.AliveWith(id) is { } first
            && first.Name != member.Name
        )
        {
            core.Effects.Swim.Notices.Add(
                new SwimNotice(SwimNoticeKind.IdConflict, member.Name, $"'{id}' with member '{first.Name}'")
            );
            return false;
        }

        return core.Options.Admits?.Invoke(applicant) ?? true;
    }

    public string? ValidateMerge(IReadOnlyList<SwimMember> members) =>
        core.Options.ValidateMerge?.Invoke([.. members.Select(ToMember)]);

    public byte[] LocalState(bool isJoin)
    {
        var times = core.Members.All.Select(entry => KeyValuePair.Create(entry.Name, entry.StatusTime));
        var left = core.Members.All.Where(entry => entry.Status == MemberStatus.Left).Select(entry => entry.Name);
        return SerfCodec.Encode(
            new SerfMessage.PushPull(core.Clock.Time, core.Events.Clock.Time, core.Queries.Clock.Time)
            {
                StatusTimes = WireMap.From(times),
                LeftMembers = [.. left],
                Events = core.Events.Recent,
            }
        );
    }

    public void MergeState(ReadOnlySpan<byte> state, bool isJoin)
    {
        if (Decode(state) is not SerfMessage.PushPull theirs)
        {
            return;
        }

        // Each remote clock is one ahead of the last time that it has witnessed.
        core.Clock.Witness(Before(theirs.Time));
        core.Events.Clock.Witness(Before(theirs.EventTime));
        core.Queries.Clock.Witness(Before(theirs.QueryTime));
        MergeIntents(theirs);
        if (isJoin && core.IgnoresOldEvents)
        {
            core.Events.Ignore(theirs.EventTime);
        }

        core.Events.Merge(theirs.Events ?? []);
    }

    public void Receive(ReadOnlyMemory<byte> message)
    {
        switch (Decode(message.Span))
        {
            case SerfMessage.Leave leave:
                RebroadcastIfNew(core.Members.Intend(leave), message);
                break;
            case SerfMessage.Join join:
                RebroadcastIfNew(core.Members.Intend(join), message);
                break;
            case SerfMessage.UserEvent userEvent:
                core.Events.Receive(userEvent, message);
                break;
            case SerfMessage.Query query:
                core.Queries.Receive(query, message);
                break;
            case SerfMessage.QueryResponse response:
                core.Queries.Receive(response);
                break;
            case SerfMessage.Relay relay:
                core.Send(relay.Address, relay.Node, relay.Message);
                break;
        }
    }

    public bool HasBroadcasts => Array.Exists(queues, static queue => queue.Count > 0);

    public int TakeBroadcasts(int bytesEach, int bytesMax, int countMax, List<ReadOnlyMemory<byte>> into)
    {
        var used = 0;
        var before = into.Count;
        foreach (var queue in queues)
        {
            used += queue.Take(bytesEach, bytesMax - used, countMax - (into.Count - before), into);
        }

        return used;
    }

    public byte[]? AckPayload()
    {
        if (core.Coordinates is not { } coordinates)
        {
            return null;
        }

        var output = new ArrayBufferWriter<byte>(128);
        output.Write([PingVersion]);
        var writer = new MsgPackWriter(output);
        coordinates.Place.Write(ref writer);
        return output.WrittenSpan.ToArray();
    }

    public void PingCompleted(SwimMember member, TimeSpan roundTrip, byte[]? payload)
    {
        if (core.Coordinates is not { } coordinates || payload is not [PingVersion, .. var rest])
        {
            return;
        }

        try
        {
            var reader = new MsgPackReader(rest);
            var place = Coordinate.Read(ref reader);
            var before = coordinates.Place;
            if (coordinates.Update(member.Name, place, roundTrip))
            {
                core.Found(member.Name, place);
                Measure(Measured.CoordinateMove, before.SecondsTo(coordinates.Place) * 1000);
            }
            else
            {
                Measure(Measured.RejectedCoordinate, 1);
            }

            if (roundTrip == TimeSpan.Zero)
            {
                Measure(Measured.ZeroRoundTrip, 1);
            }
        }
        catch (WireFormatException)
        {
            core.Effects.Rejected++;
        }
    }

    private void Measure(Measured what, double value) =>
        core.Effects.Swim.Measurements.Add(new GossipMeasurement(what, value));

    public void Joined(SwimMember member) => core.Members.Joined(member);

    public void Left(SwimMember member) => core.Members.Gone(member);

    public void Updated(SwimMember member) => core.Members.Updated(member);

    public bool IsSuccessor(SwimMember claimant, SwimMember of)
    {
        var successor = ToMember(claimant);
        return successor.Tags.GetValueOrDefault(MovedFromTag) == of.Address.ToString()
            && core.Options.FindId?.Invoke(successor) is { } id
            && id == core.Options.FindId(ToMember(of));
    }

    private void MergeIntents(SerfMessage.PushPull theirs)
    {
        var left = new HashSet<string>(theirs.LeftMembers ?? [], StringComparer.Ordinal);
        foreach (var name in theirs.LeftMembers ?? [])
        {
            // The time of the leave is not in the message, but it is later than the join.
            var time = theirs.StatusTimes?.GetValueOrDefault(name) ?? 0;
            core.Members.Intend(new SerfMessage.Leave(time + 1, name, Prune: false));
        }

        foreach (var (name, time) in theirs.StatusTimes ?? WireMap<ulong>.Empty)
        {
            var isNew = !left.Contains(name) && core.Members.Intend(new SerfMessage.Join(time, name));
            if (isNew && name == core.Options.Name && !core.IsLeaving)
            {
                // An intent about this member that it never sent. A push/pull does not say whether it was a leave, so
                // it is refuted like one.
                core.BroadcastJoin(core.Clock.Time);
            }
        }
    }

    private SerfMessage? Decode(ReadOnlySpan<byte> bytes)
    {
        var message = SerfReader.TryDecode(bytes);
        core.Effects.Rejected += message is null ? 1 : 0;
        return message;
    }

    private void RebroadcastIfNew(bool isNew, ReadOnlyMemory<byte> message)
    {
        if (isNew)
        {
            core.Intents.Add(null, message);
        }
    }

    private static ulong Before(ulong time) => time > 0 ? time - 1 : 0;

    private static SerfMember ToMember(SwimMember member) =>
        new(member.Name, member.Address.Address, member.Address.Port, ToStatus(member.State))
        {
            Tags = TagsCodec.Decode(member.Meta),
            Versions = member.Versions,
        };

    private static MemberStatus ToStatus(NodeState state) =>
        state switch
        {
            NodeState.Left => MemberStatus.Left,
            NodeState.Dead => MemberStatus.Failed,
            _ => MemberStatus.Alive,
        };
}
