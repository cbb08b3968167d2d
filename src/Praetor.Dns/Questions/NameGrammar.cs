using System.Globalization;
using System.Net;
using Praetor.Dns.Messages;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;

namespace Praetor.Dns.Questions;

/// <summary>
/// Parses the names below a zone, such as <c>[tag.]web.service[.dc]</c>. The right-most kind label, such as
/// <c>service</c> or <c>node</c>, splits the name. The labels on its left name the object, and those on its right name
/// the datacenter, peer or port.
/// </summary>
internal sealed class NameGrammar(DnsSettings settings)
{
    private static readonly List<string> Kinds = ["service", "connect", "virtual", "ingress", "node", "query", "addr"];

    /// <summary>The servers of the zone, in its own datacenter.</summary>
    public Lookup.NameServers Servers { get; } =
        new(ServiceRequest(settings, "consul", "", new Place(settings.Datacenter, "")));

    /// <summary>Parses the labels before the zone into a lookup.</summary>
    /// <param name="labels">In lower case.</param>
    /// <param name="type">The query type. Some names are valid only for SRV.</param>
    public Lookup Read(List<string> labels, RecordType type)
    {
        var kindAt = labels.FindLastIndex(Kinds.Contains);

        // A port may have the name of a kind, as in db.service.query.port.
        if (kindAt > 0 && labels[(kindAt - 1)..] is ["service", _, "port", ..])
        {
            kindAt--;
        }

        if (kindAt >= 0)
        {
            return Read(labels[kindAt], labels[..kindAt], labels[(kindAt + 1)..]);
        }

        // In an SRV query, an RFC 2782 name may omit the kind label.
        var protocolAt = type == RecordType.Srv ? labels.FindLastIndex(label => label.StartsWith('_')) : -1;
        return protocolAt < 0
            ? Lookup.Nothing.Instance
            : Read("service", labels[..(protocolAt + 1)], labels[(protocolAt + 1)..]);
    }

    private Lookup Read(string kind, List<string> parts, List<string> suffix)
    {
        (var port, suffix) = (kind, suffix) switch
        {
            ("service", [var name, "port", .. var rest]) => (name, rest),
            ("service", [.. var rest, var name, "port"]) => (name, rest),
            _ => ("", suffix),
        };
        if (parts.Count == 0 || ReadPlace(kind, suffix) is not { } place)
        {
            return Lookup.Nothing.Instance;
        }

        return kind switch
        {
            "service" => ReadService(parts, place) with { PortName = port },
            "connect" => new Lookup.Service(ServiceRequest(settings, parts[^1], "", place) with { Connect = true }),
            "ingress" => new Lookup.Service(ServiceRequest(settings, parts[^1], "", place) with { Ingress = true }),
            "node" => new Lookup.Node(
                new NodeSpecificRequest
                {
                    Token = settings.Token,
                    AllowStale = settings.AllowStale,
                    Node = string.Join('.', parts),
                    Datacenter = place.Datacenter,
                    PeerName = place.Peer,
                }
            ),
            "addr" => parts is [var digits] ? ReadAddress(digits) : Lookup.Nothing.Instance,
            "virtual" => new Lookup.Virtual(ServiceRequest(settings, parts[^1], "", place)),
            _ => place.Peer.Length == 0 ? ReadQuery(parts, place) : Lookup.Nothing.Instance,
        };
    }

    /// <summary>
    /// Parses the datacenter or peer, and returns null if the suffix is invalid. A single label is a datacenter. For a
    /// virtual address it is a peer, because those addresses are the same in all datacenters.
    /// </summary>
    private Place? ReadPlace(string kind, List<string> suffix) =>
        suffix switch
        {
            [] => new Place(settings.Datacenter, ""),
            [var peer] when kind == "virtual" => new Place(settings.Datacenter, peer),
            [var datacenter] => new Place(datacenter, ""),
            [var datacenter, "dc"] => new Place(datacenter, ""),
            [var peer, "peer"] => new Place(settings.Datacenter, peer),
            _ => null,
        };

    private Lookup.Service ReadService(List<string> parts, Place place)
    {
        // RFC 2782: _service._protocol, where a protocol other than tcp is taken for a tag.
        if (parts is [['_', .. var service], ['_', .. var protocol]])
        {
            return new Lookup.Service(ServiceRequest(settings, service, protocol == "tcp" ? "" : protocol, place));
        }

        return new Lookup.Service(ServiceRequest(settings, parts[^1], string.Join('.', parts[..^1]), place));
    }

    /// <summary>
    /// Parses a prepared query's name, which may contain dots. In the RFC 2782 form <c>_name._protocol</c>, the
    /// protocol is ignored.
    /// </summary>
    private Lookup.Query ReadQuery(List<string> parts, Place place) =>
        new(
            new PreparedQueryExecuteRequest
            {
                Token = settings.Token,
                AllowStale = settings.AllowStale,
                Datacenter = place.Datacenter,
                QueryIDOrName = parts is [['_', ..], .., ['_', ..]]
                    ? string.Join('.', parts[..^1])[1..]
                    : string.Join('.', parts),
                Agent = new QuerySource { Datacenter = settings.Datacenter, Node = settings.NodeName },
            }
        );

    private static Lookup ReadAddress(string digits)
    {
        // 32 bits or 128.
        if (digits.Length is not (8 or 32))
        {
            return Lookup.Nothing.Instance;
        }

        Span<byte> bytes = stackalloc byte[digits.Length / 2];
        for (var i = 0; i < bytes.Length; i++)
        {
            if (
                !byte.TryParse(
                    digits.AsSpan(2 * i, 2),
                    NumberStyles.AllowHexSpecifier,
                    CultureInfo.InvariantCulture,
                    out bytes[i]
                )
            )
            {
                return Lookup.Nothing.Instance;
            }
        }

        return new Lookup.Address(new IPAddress(bytes));
    }

    private static ServiceSpecificRequest ServiceRequest(
        DnsSettings settings,
        string service,
        string tag,
        Place place
    ) =>
        new()
        {
            Token = settings.Token,
            AllowStale = settings.AllowStale,
            MaxStaleDuration = GoDuration.From(settings.StaleMax),
            Datacenter = place.Datacenter,
            PeerName = place.Peer,
            ServiceName = service,
            TagFilter = tag.Length > 0,
            ServiceTags = tag.Length > 0 ? [tag] : null,
            HealthFilterType = settings.OnlyPassing ? InstanceFilter.OnlyPassing : InstanceFilter.NotCritical,
        };

    private readonly record struct Place(string Datacenter, string Peer);
}
