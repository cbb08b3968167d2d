using Praetor.Foundation.Text;

namespace Praetor.Model.Catalog;

/// <summary>
/// Identifies a service of this cluster, or a service that belongs to a peering. <see cref="PeeredServiceName"/> is the
/// form on the wire.
/// </summary>
/// <remarks>
/// Two keys are equal only if they have the same spelling, because an ACL rule grants only its own spelling. To find a
/// service as the catalog does, use <see cref="IgnoringCase"/>.
/// </remarks>
/// <param name="Peer">The peer from which the service is imported, or to which it is exported. Empty for neither.</param>
public readonly record struct ServiceKey(string Name, string Peer)
{
    /// <summary>Compares both names with <see cref="NameCase"/>.</summary>
    public static IEqualityComparer<ServiceKey> IgnoringCase { get; } =
        EqualityComparer<ServiceKey>.Create(
            static (left, right) => NameCase.Same(left.Name, right.Name) && NameCase.Same(left.Peer, right.Peer),
            static key => HashCode.Combine(NameCase.Lower(key.Name), NameCase.Lower(key.Peer))
        );

    public bool IsLocal => Peer.Length == 0;

    public static ServiceKey Local(string name) => new(name, "");

    /// <summary>Sorts by name and then by peer.</summary>
    public static ServiceKey[] Sort(IEnumerable<ServiceKey> keys) =>
        [
            .. keys.OrderBy(static it => it.Name, StringComparer.Ordinal)
                .ThenBy(static it => it.Peer, StringComparer.Ordinal),
        ];

    public PeeredServiceName ToWire() =>
        new()
        {
            ServiceName = new ServiceName { Name = Name },
            Peer = Peer,
        };

    /// <summary>Returns the names for a message, such as <c>"db" of the peer "east"</c>.</summary>
    public override string ToString() =>
        IsLocal ? GoQuote.Quote(Name) : $"{GoQuote.Quote(Name)} of the peer {GoQuote.Quote(Peer)}";
}
