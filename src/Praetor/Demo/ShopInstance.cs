namespace Praetor.Demo;

/// <summary>One web server of the demo's shop.</summary>
/// <param name="Id">The ID of the instance.</param>
/// <param name="Service">The name of its service.</param>
/// <param name="Version">The version in the service's tag, which selects the canary subset.</param>
/// <param name="Port">
/// The instance's port. The sidecar uses the next port, and the upstreams use the ports after that.
/// </param>
/// <param name="Upstreams">The services that it calls for each request.</param>
internal sealed record ShopInstance(string Id, string Service, int Version, int Port, string[] Upstreams)
{
    /// <summary>The ID of the instance that the button "Break payments-1" breaks.</summary>
    public const string Breakable = "payments-1";

    /// <summary>All instances of the shop. Visitors call the first one.</summary>
    public static IReadOnlyList<ShopInstance> All { get; } =
    [
        new("storefront-v1", "storefront", 1, 18600, ["catalog", "checkout"]),
        new("catalog-v1", "catalog", 1, 18610, []),
        new("catalog-v2", "catalog", 2, 18620, []),
        new("checkout-v1", "checkout", 1, 18630, ["payments"]),
        new(Breakable, "payments", 1, 18640, []),
        new("payments-2", "payments", 1, 18650, []),
    ];

    /// <summary>The instance's service definition in HCL, including its sidecar.</summary>
    public string Definition =>
        $$"""
            services {
              name = "{{Service}}", id = "{{Id}}", port = {{Port}}, tags = ["v{{Version}}"]
              check { name = "HTTP /health", http = "http://127.0.0.1:{{Port}}/health", interval = "1s" }
              connect { sidecar_service {
                port = {{Port + 1}}
                checks = [
                  { name = "Sidecar port", tcp = "127.0.0.1:{{Port + 1}}", interval = "1s" },
                  { name = "Health of {{Id}}", alias_service = "{{Id}}" },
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
