using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;

namespace Praetor.Configuration.Build;

/// <summary>
/// Validates the relationships between keys. It reports all errors, in Consul's order. Consul stops at the first.
/// </summary>
internal static partial class ConfigChecks
{
    // Gossip rejects a longer name.
    private const int NodeNameLengthMax = 512;

    // All gossip tags of an agent must fit into 512 bytes, of which the other tags of a server take about 300.
    private const int DatacenterLengthMax = 200;

    public static IEnumerable<ConfigProblem> All(AgentConfig config) =>
        [
            .. Identity(config),
            .. Mode(config),
            .. FederationChecks.All(config),
            .. ListenChecks.All(config),
            .. ProtocolChecks.All(config),
            .. Security(config),
            .. Writers(config),
            .. Hosts(config),
        ];

    private static IEnumerable<ConfigProblem> Writers(AgentConfig config) =>
        from text in config.Http.AllowWriteFrom
        where !IPText.TryParseNetwork(text, out _)
        select new ConfigProblem($"invalid CIDR address: {text}", "http_config.allow_write_http_from");

    private static IEnumerable<ConfigProblem> Hosts(AgentConfig config) =>
        from text in config.Http.AllowedHosts
        where Uri.CheckHostName(text) == UriHostNameType.Unknown
        select new ConfigProblem(
            $"http_config.allowed_hosts takes host names without a scheme, port or wildcard: {text}",
            "http_config.allowed_hosts"
        );

    private static IEnumerable<ConfigProblem> Identity(AgentConfig config)
    {
        var node = config.Node;
        if (config.Autopilot.MaxTrailingLogs < 0)
        {
            yield return new(
                $"autopilot.max_trailing_logs cannot be {Show(config.Autopilot.MaxTrailingLogs)}. Must be greater than or equal to zero",
                "autopilot.max_trailing_logs"
            );
        }

        foreach (var problem in BasicName("datacenter", node.Datacenter))
        {
            yield return problem;
        }

        if (node.PrimaryDatacenter != node.Datacenter)
        {
            foreach (var problem in BasicName("primary_datacenter", node.PrimaryDatacenter))
            {
                yield return problem;
            }
        }

        if (node.DataDirectory.Length == 0 && !config.DevMode)
        {
            yield return new("data_dir cannot be empty", "data_dir");
        }

        if (node.Name.Length == 0)
        {
            yield return new("node_name cannot be empty", "node_name");
        }

        if (node.Name.Length > NodeNameLengthMax)
        {
            yield return new($"node_name cannot be longer than {NodeNameLengthMax} characters", "node_name");
        }

        if (node.Datacenter.Length > DatacenterLengthMax)
        {
            yield return new($"datacenter cannot be longer than {DatacenterLengthMax} characters", "datacenter");
        }

        foreach (var (key, domain) in new[] { ("domain", node.Domain), ("alt_domain", node.AltDomain) })
        {
            if (!IsDomain(domain))
            {
                yield return new($"{key} is no DNS name: it has an empty label, or it is too long", key);
            }
        }

        if (node.AltDomain.Length > 0 && !IsUsableAltDomain(node.AltDomain, node.Datacenter))
        {
            yield return new(
                $"alt_domain cannot start with {{service,connect,node,query,addr,{node.Datacenter}}}",
                "alt_domain"
            );
        }

        if (node.Id.Length > 0 && !UuidText.IsValid(node.Id))
        {
            yield return new($"specified NodeID is invalid: uuid string is wrong: {node.Id}", "node_id");
        }

        if (MetadataRules.Validate(node.Meta) is { } error)
        {
            yield return new($"node_meta invalid: {error}", "node_meta");
        }

        if (config.Raw.Get(ForeignKeys.Segment).Length > 0 || config.Raw.Get(ForeignKeys.Segments).Count > 0)
        {
            yield return new("Network segments are not supported in this version of Consul", "segment");
        }
    }

    private static IEnumerable<ConfigProblem> Mode(AgentConfig config)
    {
        var (server, bootstrap, expect) = (config.Node.Server, config.Node.Bootstrap, config.Node.BootstrapExpect);
        if (expect < 0)
        {
            yield return new(
                $"bootstrap_expect cannot be {Show(expect)}. Must be greater than or equal to zero",
                "bootstrap_expect"
            );
        }

        if (bootstrap && !server)
        {
            yield return new("'bootstrap = true' requires 'server = true'", "bootstrap");
        }

        if (expect > 0 && !server)
        {
            yield return new("'bootstrap_expect > 0' requires 'server = true'", "bootstrap_expect");
        }

        // bootstrap_expect = 1 means bootstrap = true, so the next two checks allow it.
        if (expect > 1 && config.DevMode)
        {
            yield return new("'bootstrap_expect > 0' not allowed in dev mode", "bootstrap_expect");
        }

        if (expect > 1 && bootstrap)
        {
            yield return new(
                "'bootstrap_expect > 0' and 'bootstrap = true' are mutually exclusive",
                "bootstrap_expect"
            );
        }

        if (server && config.Addresses.AdvertiseReconnectTimeout.Nanoseconds != 0)
        {
            yield return new("advertise_reconnect_timeout can only be used on a client", "advertise_reconnect_timeout");
        }

        if (config.Node.ServerRejoinAgeMax < GoDuration.FromSeconds(6 * 3600))
        {
            yield return new("server_rejoin_age_max must be greater than or equal to 6h", "server_rejoin_age_max");
        }
    }

    private static IEnumerable<ConfigProblem> Security(AgentConfig config)
    {
        if (config.Encryption.Key.Length > 0 && GossipKey.Validate(config.Encryption.Key) is { } error)
        {
            yield return new($"encrypt has invalid key: {error}", "encrypt");
        }

        foreach (var problem in AutoConfigChecks.All(config))
        {
            yield return problem;
        }

        if (config.Acl.Settings.DefaultPolicy is not ("allow" or "deny"))
        {
            yield return new(
                $"Unsupported default ACL policy: {config.Acl.Settings.DefaultPolicy}",
                "acl.default_policy"
            );
        }

        if (config.Acl.Settings.DefaultIntentionPolicy is var policy and not ("" or "allow" or "deny"))
        {
            yield return new($"Unsupported default intention policy: {policy}", "default_intention_policy");
        }

        if (config.Acl.Settings.DownPolicy is not ("allow" or "deny" or "extend-cache" or "async-cache"))
        {
            yield return new($"Unsupported down ACL policy: {config.Acl.Settings.DownPolicy}", "acl.down_policy");
        }

        foreach (var problem in TlsChecks.All(config).Concat(UiChecks.All(config)))
        {
            yield return problem;
        }
    }

    /// <summary>Rejects a name that is empty or has characters that a datacenter name may not have.</summary>
    public static IEnumerable<ConfigProblem> BasicName(string key, string value)
    {
        if (value.Length == 0)
        {
            yield return new($"{key} cannot be empty", key);
        }
        else if (!BasicNames().IsMatch(value))
        {
            yield return new(
                $"{key} can only contain lowercase alphanumeric, - or _ characters. received: {GoQuote.Quote(value)}",
                key
            );
        }
    }

    /// <summary>Checks the limits of RFC 1035, section 2.3.4. The zone's SOA record adds the label "hostmaster".</summary>
    private static bool IsDomain(string domain) =>
        domain.Trim('.') is var name
        && Encoding.UTF8.GetByteCount(name) <= 253 - "hostmaster.".Length
        && (name.Length == 0 || name.Split('.').All(static it => Encoding.UTF8.GetByteCount(it) is > 0 and <= 63));

    private static bool IsUsableAltDomain(string domain, string datacenter) =>
        !new[] { "service", "connect", "node", "query", "addr", datacenter }.Any(name =>
            domain.StartsWith(name + ".", StringComparison.Ordinal)
        );

    private static string Show(int number) => number.ToString(CultureInfo.InvariantCulture);

    [GeneratedRegex("^[a-z0-9_-]+\\z")]
    private static partial Regex BasicNames();
}
