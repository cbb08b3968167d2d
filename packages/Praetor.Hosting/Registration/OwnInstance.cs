using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace Praetor.Hosting;

/// <summary>The registration that follows from the options and the addresses that the server has bound.</summary>
internal sealed class OwnInstance
{
    public const string SchemeKey = "scheme";
    public const string MachineKey = "praetor-machine";

    /// <summary>Steeltoe and Spring Cloud mark an instance that serves HTTPS with this key.</summary>
    public const string SecureKey = "secure";

    /// <summary>The value is a random word that identifies the process.</summary>
    public const string RunKey = "praetor-run";

    /// <summary>The value counts the moves to another agent. Only a registration that can move has this key.</summary>
    public const string MovesKey = "praetor-moves";

    private readonly string _run = Guid.NewGuid().ToString("N")[..8];
    private readonly int _port;
    private readonly AddressFamily _family;
    private readonly Dictionary<string, string> _meta;
    private readonly string? _address;

    // The only IP address on which the application listens, for its sidecar. Null if 127.0.0.1 reaches it.
    private readonly string? _boundAddress;
    private readonly Dictionary<Uri, string> _addressByAgent = [];

    /// <summary>
    /// Without a port in its options, a service avoids <paramref name="claimed"/>, the ports of others.
    /// </summary>
    public OwnInstance(PraetorServiceOptions options, List<BindingAddress> all, IReadOnlyCollection<int?> claimed)
    {
        var bound =
            all.Find(it => it.Port == options.Port)
            ?? all.Find(it => !claimed.Contains(it.Port))
            ?? all.FirstOrDefault();
        Options = options;
        _family = bound?.Host is "0.0.0.0" ? AddressFamily.InterNetwork : AddressFamily.Unspecified;
        _port = options.Port ?? bound?.Port ?? 0;
        _address =
            options.Address
            ?? bound?.Host switch
            {
                null or "*" or "+" or "0.0.0.0" or "[::]" => null,
                var host => host.Trim('[', ']'),
            };
        _boundAddress =
            IPAddress.TryParse(bound?.Host.Trim('[', ']'), out var ip)
            && !ip.Equals(IPAddress.Any)
            && !ip.Equals(IPAddress.IPv6Any)
                ? $"{ip}"
                : null;
        _meta = new(options.Meta);
        _meta.TryAdd(SchemeKey, bound?.Scheme ?? "http");
        _meta.TryAdd(SecureKey, _meta[SchemeKey] is "https" ? "true" : "false");
        _meta.TryAdd(MachineKey, Environment.MachineName);
        _meta[RunKey] = _run;
        Ports = [_port];
        // With a configured port, the bound ones may be hidden behind a mapping.
        if (options.Port is null && all.Find(it => it.Host == bound?.Host && it.Scheme != bound.Scheme) is { } other)
        {
            _meta.TryAdd(PortKey(other.Scheme), $"{other.Port}");
            Ports = [_port, other.Port];
        }

        Id = options.Id is [_, ..] id
            ? id
            : $"{options.Name}-{_address ?? Environment.MachineName}-{(_port > 0 ? $"{_port}" : _run)}";
        // A sidecar inherits its service's address, and other nodes must reach the sidecar.
        if (HasSidecar && options.Address is null && _address is "localhost" or "127.0.0.1" or "::1")
        {
            _address = "";
        }
    }

    public PraetorServiceOptions Options { get; }

    public string Id { get; }

    /// <summary>The ports at which clients find the instance.</summary>
    public int[] Ports { get; }

    public string CheckId => $"service:{Id}";

    /// <summary>A sidecar proxy is connected to one agent, and an empty address means that agent's node.</summary>
    private bool IsBoundToAgent => HasSidecar || Options.Address is "";

    private bool HasSidecar => Options.Sidecar || Options.Upstreams.Count > 0;

    public static string PortKey(string scheme) => $"{scheme}-port";

    /// <summary>
    /// Returns the agents that may have the registration, in the order of preference. The order differs between
    /// instances, so that they spread over the agents. It is not random, so that a process that restarts after a crash
    /// replaces its old registration.
    /// </summary>
    public Uri[] RankAgents(IReadOnlyList<Uri> agents) =>
        IsBoundToAgent
            ? [agents[0]]
            : [.. agents.OrderBy(it => BitConverter.ToUInt64(SHA256.HashData(Encoding.UTF8.GetBytes($"{Id} {it}"))))];

    /// <summary>Whether another process has registered with the same ID since.</summary>
    public bool IsReplacedIn(IReadOnlyDictionary<string, ServiceInstance> registered) =>
        registered.TryGetValue(Id, out var current) && current.Meta.GetValueOrDefault(RunKey) != _run;

    /// <summary>Returns the address to register. An empty string means the address of the agent's node.</summary>
    public async Task<string> FindAddressAsync(Uri agent) =>
        // The result is kept, so that a later registration does not depend on DNS.
        _address
        ?? _addressByAgent.GetValueOrDefault(agent)
        ?? (_addressByAgent[agent] = await RouteToAgent.FindLocalAddressAsync(agent, _family).ConfigureAwait(false));

    public ServiceRegistration ToRegistration(string address, CheckStatus status, int? moves) =>
        new()
        {
            Name = Options.Name,
            Id = Id,
            Address = address,
            Port = _port,
            Tags = [.. Options.Tags],
            Meta = moves is null ? _meta : new(_meta) { [MovesKey] = $"{moves}" },
            Connect = HasSidecar ? new() { SidecarService = CreateSidecar() } : null,
            Checks =
            [
                new()
                {
                    CheckId = CheckId,
                    Name = "Health checks of the application",
                    Status = status,
                    Ttl = Options.HeartbeatInterval * 3,
                    DeregisterCriticalServiceAfter = Options.DeregisterCriticalAfter,
                },
            ],
        };

    private SidecarRegistration CreateSidecar()
    {
        var upstreams = Options.Upstreams.Select(it => new ProxyUpstream
        {
            DestinationName = it.Key,
            LocalBindPort = it.Value,
        });
        return new()
        {
            Proxy = new() { LocalServiceAddress = _boundAddress, Upstreams = [.. upstreams] },
        };
    }
}
