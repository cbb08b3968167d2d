using Aspire.Hosting.ApplicationModel;
using Praetor.Client;

namespace Aspire.Hosting;

/// <summary>Adds Praetor to an Aspire application.</summary>
public static class PraetorBuilderExtensions
{
    /// <summary>
    /// Runs <c>praetor agent -dev</c> from this package, with its state in memory and a link to its web UI. It is
    /// healthy when it has a leader (<c>GET /v1/catalog/nodes</c>). A published application gets no agent, but a
    /// parameter for the connection string.
    /// </summary>
    /// <param name="builder">The application.</param>
    /// <param name="name">Any name for the resource.</param>
    /// <param name="port">The port of the HTTP API; null means a free one.</param>
    public static IResourceBuilder<PraetorResource> AddPraetor(
        this IDistributedApplicationBuilder builder,
        [ResourceName] string name = "praetor",
        int? port = null
    )
    {
        ArgumentNullException.ThrowIfNull(builder);
        var resource = new PraetorResource(name, builder.AppHostDirectory);
        if (builder.ExecutionContext.IsPublishMode)
        {
            builder.AddConnectionString(name);
            return builder.CreateResourceBuilder(resource);
        }

        var server = Path.Combine(AppContext.BaseDirectory, "praetor-runtime", "praetor.dll");
        return builder
            .AddResource(resource)
            .WithHttpEndpoint(port)
            .WithEndpoint(name: "server")
            .WithEndpoint(name: "serf-lan")
            .WithArgs(
                server,
                "agent",
                "-dev",
                "-log-level=info",
                "-hcl",
                "ports { serf_wan = -1, dns = -1, grpc = -1, grpc_tls = -1 }",
                // The list keeps out web pages whose name points at this host. Containers use these names for the host.
                "-hcl",
                """http_config { allowed_hosts = ["host.docker.internal", "host.containers.internal", "aspire.dev.internal"] }"""
            )
            .WithArgs(
                "-http-port",
                GetPort("http"),
                "-server-port",
                GetPort("server"),
                "-serf-lan-port",
                GetPort("serf-lan")
            )
            .WithUrls(context => context.Urls.RemoveAll(it => it.Endpoint?.EndpointName is "server" or "serf-lan"))
            .WithUrlForEndpoint("http", link => (link.Url, link.DisplayText) = ("/ui/", "Web UI"))
            .WithHttpHealthCheck("/v1/catalog/nodes");

        object GetPort(string endpoint) => resource.GetEndpoint(endpoint).Property(EndpointProperty.TargetPort);
    }

    /// <summary>
    /// Writes a KV entry each time the agent has started. A project that calls <c>WaitFor</c> on the resource starts
    /// after the entry has been written. A published application has no agent, so nothing is written there.
    /// </summary>
    /// <param name="builder">The resource.</param>
    /// <param name="key">The key, such as <c>shop/Prices/Discount</c>.</param>
    /// <param name="value">The value, which is stored as UTF-8.</param>
    public static IResourceBuilder<PraetorResource> WithKeyValue(
        this IResourceBuilder<PraetorResource> builder,
        string key,
        string value
    )
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentException.ThrowIfNullOrEmpty(key);
        ArgumentNullException.ThrowIfNull(value);
        return builder.OnResourceReady(
            async (resource, _, cancellationToken) =>
            {
                using var client = new PraetorClient(
                    new() { Addresses = { new(resource.HttpEndpoint.Url) }, Token = "" }
                );
                await client.KeyValue.PutStringAsync(key, value, null, cancellationToken).ConfigureAwait(false);
            }
        );
    }
}
