using System.Net;
using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Configuration.Sources;
using Praetor.Foundation.Network;

namespace Praetor.Configuration.Build;

/// <summary>Determines which addresses listeners bind and which the agent advertises.</summary>
internal sealed class AddressBuild(
    ConfigReader read,
    ConfigInput input,
    PortsConfig ports,
    IHostNetwork network,
    List<ConfigProblem> problems
)
{
    private const string UnixPrefix = "unix://";

    private static readonly (string Tag, ConfigKey<string> Key)[] FamilyKeys =
    [
        ("lan_ipv4", AddressKeys.AdvertiseIPv4),
        ("lan_ipv6", AddressKeys.AdvertiseIPv6),
        ("wan_ipv4", AddressKeys.AdvertiseWanIPv4),
        ("wan_ipv6", AddressKeys.AdvertiseWanIPv6),
    ];

    public AddressesConfig Build()
    {
        var bind = Single(AddressKeys.Bind) ?? IPAddress.Any;
        var client = Words(read.Get(AddressKeys.Client));
        if (client.Length == 0 && !string.IsNullOrWhiteSpace(read.BeforeExpansion(AddressKeys.Client)))
        {
            RejectEmpty(AddressKeys.Client);
        }
        else if (client.Any(IsSocket))
        {
            Reject("client_addr cannot be a unix socket", AddressKeys.Client);
        }

        var advertise = Advertised(bind);
        var advertiseWan = Optional(AddressKeys.AdvertiseWan) ?? advertise;
        return new AddressesConfig
        {
            Bind = bind,
            Client = client,
            Dns = Listeners(AddressKeys.Dns, client, ports.Dns),
            Http = Listeners(AddressKeys.Http, client, ports.Http),
            Https = Listeners(AddressKeys.Https, client, ports.Https),
            Grpc = Listeners(AddressKeys.Grpc, client, ports.Grpc),
            GrpcTls = Listeners(AddressKeys.GrpcTls, client, ports.GrpcTls),
            Advertise = advertise,
            AdvertiseWan = advertiseWan,
            SerfLanBind = Optional(AddressKeys.SerfLan) ?? bind,
            SerfWanBind = Optional(AddressKeys.SerfWan) ?? bind,
            SerfLanAllowed = Networks(AddressKeys.SerfLanAllowed),
            SerfWanAllowed = Networks(AddressKeys.SerfWanAllowed),
            Tagged = Tagged(advertise, advertiseWan),
            TranslateWan = read.Get(AddressKeys.TranslateWan),
            AdvertiseReconnectTimeout = read.Get(AddressKeys.AdvertiseReconnectTimeout),
            UnixSocketUser = read.Get(AddressKeys.UnixSocketUser),
            UnixSocketGroup = read.Get(AddressKeys.UnixSocketGroup),
            UnixSocketMode = read.Get(AddressKeys.UnixSocketMode),
        };
    }

    private IPAddress? Single(ConfigKey<string> key)
    {
        var words = Words(read.Get(key));
        switch (words)
        {
            case []:
                RejectEmpty(key);
                return null;
            case [var word] when IsSocket(word):
                Reject($"{key.Path} cannot be a unix socket", key);
                return null;
            case [var word]:
                return Parse(key, word);
            default:
                Reject($"{key.Path} cannot contain multiple addresses", key);
                return null;
        }
    }

    private IPAddress? Optional(ConfigKey<string> key) => Words(read.Get(key)).Length == 0 ? null : Single(key);

    /// <summary>
    /// Returns the configured advertise address, or else the bind address. For a wildcard bind address, it detects the
    /// host's address as Consul does, preferring a private one for IPv4 and a public one for IPv6.
    /// </summary>
    private IPAddress Advertised(IPAddress bind)
    {
        var configured = Optional(AddressKeys.Advertise);
        if (configured is not null || !bind.IsUnspecified())
        {
            return configured ?? bind;
        }

        var wanted = bind.IsIPv4() ? "private IPv4" : "public IPv6";
        List<IPAddress> usable =
        [
            .. network
                .Addresses()
                .Where(address => address.IsUp && !address.IsLoopback)
                .Select(address => address.Address)
                .Where(address => address.IsIPv4() == bind.IsIPv4())
                .Where(address => address.IsIPv4() || !AddressBlocks.IsPrivate(address))
                .Distinct(),
        ];
        // Fall back to public addresses if the host has no private address.
        var found = usable.Exists(AddressBlocks.IsPrivate) ? usable.FindAll(AddressBlocks.IsPrivate) : usable;
        // A further address such as Tailscale's does not make the choice ambiguous. Consul would not start with it.
        found = found.Exists(AddressBlocks.IsInRfc1918) ? found.FindAll(AddressBlocks.IsInRfc1918) : found;
        if (found.Count == 1)
        {
            return found[0];
        }

        if (input.RunningAddress is { } running)
        {
            return running;
        }

        if (found.Count == 0 && bind.IsIPv4() && (input.IsOnlyValidated || !JoinsOtherHosts()))
        {
            // A host without a network, such as a sandbox, can still run an agent for local clients. An agent of a
            // cluster fails instead, so that its supervisor restarts it until the host has an address.
            return IPAddress.Loopback;
        }

        Reject(
            found.Count == 0
                ? $"Error detecting {wanted} address: No {wanted} address found"
                : $"Multiple {wanted} addresses found. Please configure one with 'bind' and/or 'advertise'.",
            AddressKeys.Advertise
        );
        return IPAddress.Loopback;
    }

    private bool JoinsOtherHosts() =>
        read.Get(AutoConfigKeys.Enabled)
        || read.Get(JoinKeys.RetryJoin)
            .Concat(read.Get(JoinKeys.RetryJoinWan))
            .Any(static it =>
                !it.StartsWith("127.", StringComparison.Ordinal)
                && !it.Split(':')[0].Equals("localhost", StringComparison.OrdinalIgnoreCase)
            );

    private List<ListenAddress> Listeners(ConfigKey<string> key, string[] client, int port)
    {
        // The port is disabled or out of range. ListenChecks reports invalid ports.
        if (port is <= 0 or > IPEndPoint.MaxPort)
        {
            return [];
        }

        var own = Words(read.Get(key));
        var listeners = new List<ListenAddress>();
        foreach (var word in own.Length > 0 ? own : client)
        {
            if (IsSocket(word))
            {
                listeners.Add(
                    ListenAddress.OnSocket(
                        word.StartsWith(UnixPrefix, StringComparison.Ordinal) ? word[UnixPrefix.Length..] : word
                    )
                );
            }
            else if (Parse(own.Length > 0 ? key : AddressKeys.Client, word) is { } address)
            {
                listeners.Add(ListenAddress.On(address, port));
            }
        }

        return listeners;
    }

    private List<IPNetwork> Networks(ConfigKey<IReadOnlyList<string>> key)
    {
        var networks = new List<IPNetwork>();
        foreach (var text in read.Get(key))
        {
            if (IPText.TryParseNetwork(text.Trim(), out var parsed))
            {
                networks.Add(parsed);
            }
            else
            {
                Reject($"{key.Path}: invalid CIDR address: {text}", key);
            }
        }

        return networks;
    }

    private SortedList<string, string> Tagged(IPAddress advertise, IPAddress advertiseWan)
    {
        var tagged = new SortedList<string, string>(StringComparer.Ordinal);
        foreach (var (name, address) in read.Get(AddressKeys.Tagged))
        {
            tagged[name] = address;
        }

        foreach (var (name, address) in new[] { ("lan", advertise), ("wan", advertiseWan) })
        {
            tagged[name] = address.ToString();
            tagged[name + (address.IsIPv4() ? "_ipv4" : "_ipv6")] = address.ToString();
        }

        // A dual-stack host advertises an address of each family, whichever family it binds.
        foreach (var (name, key) in FamilyKeys)
        {
            if (Optional(key) is not { } address)
            {
                continue;
            }

            tagged[name] = address.ToString();
            if (address.IsIPv4() != name.EndsWith('4'))
            {
                Reject($"{key.Path} must be an {name[^4..]} address", key);
            }
        }

        return tagged;
    }

    private IPAddress? Parse(ConfigKey key, string word)
    {
        if (IPText.TryParseHost(word, out var address))
        {
            return address.Unmap();
        }

        Reject($"{key.Path}: invalid ip address: {word}", key);
        return null;
    }

    /// <summary>
    /// Reports a key without an address, with Consul's message. If a template yielded nothing, the error names the
    /// template, because the key is set in the file.
    /// </summary>
    private void RejectEmpty(ConfigKey<string> key)
    {
        var template = read.BeforeExpansion(key);
        var reason = template.Contains("{{", StringComparison.Ordinal)
            ? $": {template} finds no address on this host"
            : "";
        Reject($"{key.Path} cannot be empty{reason}", key);
    }

    /// <summary>Reports a problem once, although some keys are read for several addresses.</summary>
    private void Reject(string text, ConfigKey key)
    {
        var problem = new ConfigProblem(text, key.Path);
        if (!problems.Contains(problem))
        {
            problems.Add(problem);
        }
    }

    private static bool IsSocket(string word) =>
        word.StartsWith(UnixPrefix, StringComparison.Ordinal) || word.StartsWith('/');

    private static string[] Words(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
}
