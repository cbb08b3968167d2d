using System.Text.RegularExpressions;

namespace Praetor.Hosting;

/// <summary>What the host of a URL selects in the catalog. The forms are those of Consul's DNS interface.</summary>
/// <param name="Name">The service or the prepared query, in lower case.</param>
/// <param name="Datacenter">Null means the client's datacenter.</param>
/// <param name="IsPreparedQuery">Whether <paramref name="Name"/> is a prepared query.</param>
internal sealed partial record ServiceName(string Name, string? Datacenter, bool IsPreparedQuery)
{
    /// <summary>The cluster peer that exports the service, or null for a service of this cluster.</summary>
    public string? Peer { get; init; }

    /// <summary>
    /// Accepts <c>NAME</c>, <c>[TAG.]NAME.service[.DATACENTER].consul</c> and <c>NAME.query[.DATACENTER].consul</c>.
    /// It also accepts <c>NAME.service.PEER.peer.consul</c> and a final dot, and returns null for any other host.
    /// </summary>
    public static ServiceName? Parse(string host, out string? tag)
    {
        var groups = Forms().Match(host.ToLowerInvariant()).Groups;
        tag = Optional("tag");
        return Optional("name") is { } name && host is not "localhost"
            ? new(name, Optional("dc"), Optional("query") is not null) { Peer = Optional("peer") }
            : null;

        string? Optional(string group) => groups[group].Success ? groups[group].Value : null;
    }

    /// <summary>
    /// Translates the form of RFC 2782, <c>_NAME._TAG.service…</c>, to <c>TAG.NAME.service…</c>. As in DNS, the tag
    /// <c>tcp</c> selects all instances. Returns null for any other host.
    /// </summary>
    public static string? TranslateSrvName(string host) =>
        SrvForm().Match(host) is { Success: true } match ? match.Result("${tag}${name}${rest}") : null;

    public override string ToString() =>
        $"the {(IsPreparedQuery ? "prepared query" : "service")} '{Name}'{(Datacenter is null ? "" : $" in {Datacenter}")}"
        + (Peer is null ? "" : $" of the peer {Peer}");

    [GeneratedRegex(
        @"^(?:(?<name>[\w-]+)|(?:(?:(?<tag>[\w.-]+)\.)?(?<name>[\w-]+)\.service|(?<name>[\w-]+)\.(?<query>query))"
            + @"(?:\.(?<dc>[\w-]+)(?:\.dc)?|(?<=\.service)\.(?<peer>[\w-]+)\.peer)?\.consul\.?)$"
    )]
    private static partial Regex Forms();

    [GeneratedRegex(@"^_(?<name>[\w-]+\.)_(?:tcp\.|(?<tag>[\w-]+\.))(?<rest>service\..+)$")]
    private static partial Regex SrvForm();
}
