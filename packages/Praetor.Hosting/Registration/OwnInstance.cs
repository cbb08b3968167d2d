using Microsoft.AspNetCore.Http;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>The registration that follows from the options and the addresses that the server has bound.</summary>
internal sealed class OwnInstance
{
    public const string SchemeKey = "scheme";
    public const string MachineKey = "praetor-machine";
    private const string RunKey = "praetor-run";

    private readonly PraetorServiceOptions _options;
    private readonly string _run = Guid.NewGuid().ToString("N")[..8];
    private readonly string? _address;
    private readonly int _port;
    private readonly Dictionary<string, string> _meta;

    public OwnInstance(PraetorServiceOptions options, IEnumerable<string> addresses)
    {
        var all = addresses.Select(BindingAddress.Parse).Where(it => !it.IsUnixPipe && !it.IsNamedPipe).ToList();
        var bound = all.Find(it => it.Port == options.Port) ?? all.FirstOrDefault();
        _options = options;
        _port = options.Port ?? bound?.Port ?? 0;
        _address =
            options.Address
            ?? bound?.Host switch
            {
                null or "*" or "+" or "0.0.0.0" or "[::]" => null,
                var host => host.Trim('[', ']'),
            };
        _meta = new(options.Meta);
        _meta.TryAdd(SchemeKey, bound?.Scheme ?? "http");
        _meta.TryAdd(MachineKey, Environment.MachineName);
        _meta[RunKey] = _run;
        // With a configured port, the bound ones may be hidden behind a mapping.
        if (options.Port is null && all.Find(it => it.Host == bound?.Host && it.Scheme != bound.Scheme) is { } other)
        {
            _meta.TryAdd(PortKey(other.Scheme), $"{other.Port}");
        }

        Id = options.Id ?? $"{options.Name}-{_address ?? Environment.MachineName}-{(_port > 0 ? $"{_port}" : _run)}";
    }

    public string Id { get; }

    public string CheckId => $"service:{Id}";

    public static string PortKey(string scheme) => $"{scheme}-port";

    /// <summary>Whether another process has registered with the same ID since.</summary>
    public bool IsReplacedIn(IReadOnlyDictionary<string, ServiceInstance> registered) =>
        registered.TryGetValue(Id, out var current) && current.Meta.GetValueOrDefault(RunKey) != _run;

    public ServiceRegistration ToRegistration(CheckStatus status) =>
        new()
        {
            Name = _options.Name,
            Id = Id,
            Address = _address,
            Port = _port,
            Tags = [.. _options.Tags],
            Meta = _meta,
            SidecarUpstreams =
                _options.Sidecar || _options.Upstreams.Count > 0 ? _options.Upstreams.AsReadOnly() : null,
            Checks =
            [
                new()
                {
                    CheckId = CheckId,
                    Name = "Health checks of the application",
                    Status = status,
                    Ttl = _options.HeartbeatInterval * 3,
                    DeregisterCriticalServiceAfter = _options.DeregisterCriticalAfter,
                },
            ],
        };
}
