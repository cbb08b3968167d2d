using Microsoft.AspNetCore.Http;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>The registration that follows from the options and the addresses that the server has bound.</summary>
internal sealed class OwnInstance
{
    public const string SchemeKey = "scheme";

    private readonly PraetorServiceOptions _options;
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
        Id = options.Id ?? $"{options.Name}-{_address ?? Environment.MachineName}-{_port}";
    }

    public string Id { get; }

    public string CheckId => $"service:{Id}";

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
