using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Primitives;
using Microsoft.Extensions.ServiceDiscovery;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>
/// Creates providers for the hosts that <see cref="ServiceName"/> accepts. The agent is not queried for any other host,
/// nor for a host in the section <c>Services</c>.
/// </summary>
internal sealed partial class EndpointProviderFactory : IServiceEndpointProviderFactory
{
    private readonly IConfiguration _configuration;
    private readonly bool _isEnabled;
    private readonly ILogger _logger;
    private readonly InstanceReader _reader;
    private readonly RecentFailures _failures;
    private readonly Dictionary<string, int> _upstreams = new(StringComparer.OrdinalIgnoreCase);

    public EndpointProviderFactory(
        PraetorClient client,
        IConfiguration configuration,
        IOptions<PraetorClientOptions> clientOptions,
        IOptions<PraetorDiscoveryOptions> options,
        IOptionsMonitor<PraetorServiceOptions> serviceOptions,
        IEnumerable<AddedService> services,
        ILogger<CatalogEndpointProvider> logger
    )
    {
        _configuration = configuration;
        _isEnabled = options.Value.Enabled;
        _logger = logger;
        _reader = new(client, clientOptions.Value.TimeProvider ?? TimeProvider.System);
        _failures = new(_reader.Time);
        // An application that does not register itself can have a sidecar too.
        configuration.GetSection("Praetor:Service:Upstreams").Bind(_upstreams);
        foreach (var (name, port) in services.SelectMany(it => serviceOptions.Get(it.OptionsName).Upstreams))
        {
            _upstreams[name] = port;
        }
    }

    public bool TryCreateProvider(
        ServiceEndpointQuery query,
        [NotNullWhen(true)] out IServiceEndpointProvider? provider
    )
    {
        provider = _isEnabled ? Create(query) : null;
        return provider is not null;
    }

    private IServiceEndpointProvider? Create(ServiceEndpointQuery query)
    {
        // Microsoft's parser takes a first label with an underscore for the name of an endpoint.
        var endpoint = query.EndpointName is [_, ..] named ? named : null;
        var translated = ServiceName.TranslateSrvName(
            endpoint is null ? query.ServiceName : $"_{endpoint}.{query.ServiceName}"
        );
        if (ServiceName.Parse(translated ?? query.ServiceName, out var tag) is not { } service)
        {
            return null;
        }

        if (
            service is { Datacenter: null, Peer: null, IsPreparedQuery: false }
            && _upstreams.TryGetValue(service.Name, out var port)
        )
        {
            // The sidecar adds TLS.
            return new SidecarEndpointProvider(
                new([new(new($"http://{IPAddress.Loopback}:{port}"), 1)], "", _failures)
            );
        }

        if (EndsWithPort().IsMatch($"{query}") || HasConfiguredAddress(query))
        {
            return null;
        }

        var selection = new EndpointSelection(query.IncludedSchemes, translated is null ? endpoint ?? tag : tag);
        return new CatalogEndpointProvider(service, selection, _reader, _failures, _logger);
    }

    // Applications keep other settings in that section too, such as Services:Orders:Timeout.
    private bool HasConfiguredAddress(ServiceEndpointQuery query) =>
        new[] { "http", "https", query.EndpointName ?? "default" }.Any(it =>
            _configuration.GetSection($"Services:{query.ServiceName}:{it}").Exists()
        );

    // A URL with a port names a host, and not a service.
    [GeneratedRegex(@":\d+/?$")]
    private static partial Regex EndsWithPort();

    private sealed class SidecarEndpointProvider(Destinations sidecar) : IServiceEndpointProvider
    {
        public ValueTask PopulateAsync(IServiceEndpointBuilder endpoints, CancellationToken cancellationToken)
        {
            sidecar.AddTo(endpoints);
            endpoints.AddChangeToken(new CancellationChangeToken(CancellationToken.None));
            return ValueTask.CompletedTask;
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
