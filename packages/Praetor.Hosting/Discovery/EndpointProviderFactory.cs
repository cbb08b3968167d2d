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
/// Takes the hosts <c>SERVICE</c> and <c>SERVICE.service.consul</c>. The agent is not asked about any other, nor about
/// one in the section <c>Services</c>.
/// </summary>
internal sealed partial class EndpointProviderFactory(
    IPraetorClient client,
    IConfiguration configuration,
    IOptions<PraetorServiceOptions> options,
    ILogger<CatalogEndpointProvider> logger
) : IServiceEndpointProviderFactory
{
    private readonly InstanceReader _reader = new();

    public bool TryCreateProvider(
        ServiceEndpointQuery query,
        [NotNullWhen(true)] out IServiceEndpointProvider? provider
    )
    {
        var name = ServiceHost().Match(query.ServiceName).Groups[1].Value;
        provider =
            name is "" or "localhost" ? null
            : options.Value.Upstreams.TryGetValue(name, out var port) ? new SidecarEndpointProvider(port)
            : EndsWithPort().IsMatch($"{query}") || HasConfiguredAddress(query) ? null
            : new CatalogEndpointProvider(client, name, query, _reader, logger);
        return provider is not null;
    }

    // Applications keep other settings in that section too, such as Services:Orders:Timeout.
    private bool HasConfiguredAddress(ServiceEndpointQuery query) =>
        new[] { "http", "https", query.EndpointName ?? "default" }.Any(it =>
            configuration.GetSection($"Services:{query.ServiceName}:{it}").Exists()
        );

    [GeneratedRegex(@"^([\w-]+)(?:\.service\.consul)?$")]
    private static partial Regex ServiceHost();

    // A caller that names a port means a host.
    [GeneratedRegex(@":\d+/?$")]
    private static partial Regex EndsWithPort();

    private sealed class SidecarEndpointProvider(int port) : IServiceEndpointProvider
    {
        public ValueTask PopulateAsync(IServiceEndpointBuilder endpoints, CancellationToken cancellationToken)
        {
            // The sidecar adds TLS.
            endpoints.Endpoints.Add(
                ServiceEndpoint.Create(new UriEndPoint(new($"http://{IPAddress.Loopback}:{port}")))
            );
            endpoints.AddChangeToken(new CancellationChangeToken(CancellationToken.None));
            return ValueTask.CompletedTask;
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
