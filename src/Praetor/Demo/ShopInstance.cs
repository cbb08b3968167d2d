namespace Praetor.Demo;

/// <summary>One web server of the demo's shop.</summary>
/// <param name="Service">The name of its service.</param>
/// <param name="Version">Its tag, by which the canary is chosen.</param>
/// <param name="Port">Where it listens. Its sidecar has the next port, and its upstreams those after that.</param>
/// <param name="Upstreams">The services that it calls for each request.</param>
internal sealed record ShopInstance(string Service, int Version, int Port, string[] Upstreams)
{
    /// <summary>All instances of the shop. Visitors call the first one.</summary>
    public static IReadOnlyList<ShopInstance> All { get; } =
    [
        new("storefront", 1, 18600, ["catalog", "checkout"]),
        new("catalog", 1, 18610, []),
        new("catalog", 2, 18620, []),
        new("checkout", 1, 18630, ["payments"]),
        new("payments", 1, 18640, []),
    ];

    public string Id => $"{Service}-v{Version}";

    /// <summary>Its registration with a sidecar, in HCL.</summary>
    public string Definition =>
        $$"""
            services {
              name = "{{Service}}", id = "{{Id}}", port = {{Port}}, tags = ["v{{Version}}"]
              check { name = "HTTP /health", http = "http://127.0.0.1:{{Port}}/health", interval = "1s" }
              connect { sidecar_service {
                port = {{Port + 1}}
                checks = [
                  { name = "Sidecar listens", tcp = "127.0.0.1:{{Port + 1}}", interval = "1s" },
                  { name = "Its service is healthy", alias_service = "{{Id}}" },
                ]
                proxy { upstreams = [{{string.Join(", ", Upstreams.Select(UpstreamOf))}}] }
              } }
            }

            """;

    /// <summary>The port of its sidecar that leads to a service.</summary>
    public int PortOf(string upstream) => Port + 2 + Array.IndexOf(Upstreams, upstream);

    private string UpstreamOf(string name) =>
        $$"""{ destination_name = "{{name}}", local_bind_port = {{PortOf(name)}} }""";
}
