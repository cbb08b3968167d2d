namespace Praetor.Demo;

/// <summary>One web server of the demo's shop.</summary>
/// <param name="Service">The name of its service.</param>
/// <param name="Version">The version in the service's tag, which selects the canary subset.</param>
/// <param name="Port">
/// The instance's port. The sidecar uses the next port, and the upstreams use the ports after that.
/// </param>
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

    /// <summary>The instance's service definition in HCL, including its sidecar.</summary>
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
                proxy { upstreams = [{{string.Join(", ", Upstreams.Select(FormatUpstream))}}] }
              } }
            }

            """;

    /// <summary>Returns the sidecar's local port for an upstream.</summary>
    public int GetUpstreamPort(string upstream) => Port + 2 + Array.IndexOf(Upstreams, upstream);

    private string FormatUpstream(string name) =>
        $$"""{ destination_name = "{{name}}", local_bind_port = {{GetUpstreamPort(name)}} }""";
}
