using Praetor.Foundation.Filters;
using Praetor.Gossip.Serf;

namespace Praetor.Agent.Membership;

/// <summary>A member of a gossip pool, as the agent shows it.</summary>
public sealed record Member : IFilterRecord<Member>
{
    /// <summary>Its name, unique in the pool.</summary>
    public required string Name { get; init; }

    public required string Address { get; init; }

    /// <summary>The port on which the member gossips.</summary>
    public required int Port { get; init; }

    /// <summary>Its tags: role, datacenter, versions and so on.</summary>
    public required IReadOnlyDictionary<string, string> Tags { get; init; }

    /// <summary>Serf's member status, where 1 means alive.</summary>
    public required int Status { get; init; }

    /// <summary>The oldest, newest and used version of memberlist's protocol.</summary>
    public required (int Min, int Max, int Current) Protocol { get; init; }

    /// <summary>The oldest, newest and used version of Serf's protocol.</summary>
    public required (int Min, int Max, int Current) Delegate { get; init; }

    /// <summary>
    /// The fields by which filters select members: those of the JSON, whose integers have Go's sizes.
    /// </summary>
    public static FilterType<Member> FilterType { get; } =
        FilterTypes.Record<Member>(
            new FilterField<Member, string>("Name", FilterTypes.Text, static it => it.Name),
            new FilterField<Member, string>("Addr", FilterTypes.Text, static it => it.Address),
            new FilterField<Member, ulong>("Port", FilterTypes.UpTo(ushort.MaxValue), static it => (ulong)it.Port),
            new FilterField<Member, IReadOnlyDictionary<string, string>?>(
                "Tags",
                FilterTypes.CreateMap(FilterTypes.Text),
                static it => it.Tags
            ),
            new FilterField<Member, long>("Status", FilterTypes.Number, static it => it.Status),
            Version("ProtocolMin", static it => it.Protocol.Min),
            Version("ProtocolMax", static it => it.Protocol.Max),
            Version("ProtocolCur", static it => it.Protocol.Current),
            Version("DelegateMin", static it => it.Delegate.Min),
            Version("DelegateMax", static it => it.Delegate.Max),
            Version("DelegateCur", static it => it.Delegate.Current)
        );

    /// <summary>Converts a member of the gossip pool.</summary>
    public static Member From(SerfMember member) =>
        new()
        {
            Name = member.Name,
            Address = member.Address.ToString(),
            Port = member.Port,
            Tags = member.Tags,
            Status = (int)member.Status,
            Protocol = (member.Versions.Min, member.Versions.Max, member.Versions.Current),
            Delegate = (member.Versions.DelegateMin, member.Versions.DelegateMax, member.Versions.DelegateCurrent),
        };

    private static FilterField<Member, ulong> Version(string name, Func<Member, int> read) =>
        new(name, FilterTypes.UpTo(byte.MaxValue), it => (ulong)read(it));
}
