using Praetor.Dns.Messages;

namespace Praetor.Dns.Questions;

/// <summary>Holds the zones that the agent serves, and maps their names to lookups.</summary>
internal sealed class Zones
{
    private static readonly byte[] Arpa = [4, .. "arpa"u8, 0];

    private readonly Zone _main;
    private readonly Zone? _alternative;
    private readonly NameGrammar _grammar;
    private readonly ServiceTtls _ttls;

    public Zones(DnsSettings settings)
    {
        Settings = settings;
        _main = new Zone(settings.Domain, settings);
        _alternative = settings.AltDomain.Trim('.').Length > 0 ? new Zone(settings.AltDomain, settings) : null;
        _grammar = new NameGrammar(settings);
        _ttls = new ServiceTtls(settings.ServiceTtl);
    }

    public DnsSettings Settings { get; }

    /// <summary>Returns the parsed question, or null if the name is outside the zones.</summary>
    /// <param name="name">The name in wire format and lower case.</param>
    /// <param name="type">The query type.</param>
    public Question? Read(ReadOnlySpan<byte> name, RecordType type)
    {
        // A configured domain such as consul.home.arpa (RFC 8375) wins over reverse lookups.
        var zone = FindZone(name);
        if (DnsName.IndexOfZone(name, Arpa) is var arpaAt and >= 0 && !(zone?.Name.Length > Arpa.Length))
        {
            var reversed = DnsName.Labels(name[..arpaAt]);
            return new Question(
                _main,
                _main,
                new Lookup.Reverse(reversed is null ? null : ReverseName.Read(reversed)),
                0
            );
        }

        if (zone is null)
        {
            return null;
        }

        var front = name[..DnsName.IndexOfZone(name, zone.Name)];
        // A query for the alternative domain itself gets the SOA record of the main domain.
        var authority = front.Length == 0 ? _main : zone;
        var lookup = ReadBelow(front, type);
        return new Question(
            zone,
            authority,
            lookup,
            lookup is Lookup.Service service ? FindTtl(service.Request.ServiceName) : 0
        );
    }

    /// <summary>Returns the TTL of a service's records, in seconds.</summary>
    public uint FindTtl(string service) => _ttls.Find(service);

    private Lookup ReadBelow(ReadOnlySpan<byte> front, RecordType type) =>
        type switch
        {
            RecordType.Soa or RecordType.NS => _grammar.Servers,
            RecordType.Axfr => Lookup.Transfer.Instance,
            _ => DnsName.Labels(front) is { } labels ? _grammar.Read(labels, type) : Lookup.Nothing.Instance,
        };

    /// <summary>Returns the most specific zone that contains the name, or null.</summary>
    private Zone? FindZone(ReadOnlySpan<byte> name)
    {
        var isMain = DnsName.IndexOfZone(name, _main.Name) >= 0;
        if (_alternative is not { } other || DnsName.IndexOfZone(name, other.Name) < 0)
        {
            return isMain ? _main : null;
        }

        return isMain && _main.Name.Length > other.Name.Length ? _main : other;
    }
}
