using Praetor.Foundation.Signing;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.TestKit.Signing;

namespace Praetor.Simulation.Servers;

/// <summary>
/// What an operator and agents ask of the mesh of two datacenters, of which dc1 is the primary one. Calls go to the
/// leaders.
/// </summary>
internal sealed class MeshClient(ServerWorld world)
{
    public static readonly IReadOnlyList<string> Datacenters = ["dc1", "dc2"];

    public static ConfigEntry Gateway =>
        ConfigEntry.Create(
            ConfigEntryKinds.ApiGateway,
            new ApiGateway
            {
                Name = "gw",
                Listeners =
                [
                    new()
                    {
                        Name = "l",
                        Port = 1,
                        Protocol = "tcp",
                    },
                ],
            }
        );

    /// <summary>The route "r" of <see cref="Gateway"/>.</summary>
    public static ConfigEntry RouteTo(string service) =>
        ConfigEntry.Create(
            ConfigEntryKinds.TcpRoute,
            new TcpRoute
            {
                Name = "r",
                Parents = [new() { Name = "gw" }],
                Services = [new() { Name = service }],
            }
        );

    public static CAConfiguration BuiltIn(long bits) =>
        new()
        {
            Provider = "consul",
            Config = new SortedList<string, object?> { ["PrivateKeyBits"] = bits },
        };

    public static CAConfiguration Vault(string root, string intermediate) =>
        new()
        {
            Provider = "vault",
            Config = new SortedList<string, object?>
            {
                ["Token"] = SimulatedVault.RootToken,
                ["RootPKIPath"] = root,
                ["IntermediatePKIPath"] = intermediate,
            },
        };

    /// <summary>Says whether the change was acknowledged.</summary>
    public async Task<bool> TryConfigureAsync(string datacenter, CAConfiguration next) =>
        await TryAsync(datacenter, CAMethods.ConfigurationSet, new CARequest { Config = new(next) }) is { Error: null };

    public Task<IndexedCARoots?> RootsAsync(string datacenter) =>
        CallAsync(datacenter, CAMethods.Roots, new DCSpecificRequest { RequireConsistent = true });

    public Task<IssuedCert?> SignAsync(string datacenter, string trustDomain)
    {
        var names = new SubjectNames { Uris = [$"spiffe://{trustDomain}/ns/default/dc/{datacenter}/svc/web"] };
        var request = world.Issuer.NewRequest(world.Issuer.NewKey("ec", 256), names);
        return CallAsync(datacenter, CAMethods.Sign, new CASignRequest { CSR = request });
    }

    /// <summary>
    /// Whether the first of some certificates has a chain to a root through the others, as a proxy builds it.
    /// </summary>
    public bool IsValid(string certificates, CARoot root)
    {
        var (chain, now) = (certificates.Split('\n', StringSplitOptions.RemoveEmptyEntries), world.Time.GetUtcNow());
        return Reaches(chain[0], chain[1..]);

        bool Reaches(string first, string[] others) =>
            world.Issuer.ValidateChain(first, root.RootCert, now) is null
            || others.Any(it =>
                world.Issuer.ValidateChain(first, it, now) is null && Reaches(it, [.. others.Except([it])])
            );
    }

    /// <summary>The active root of a datacenter, if a new leaf is valid under it.</summary>
    public async Task<CARoot?> SigningRootAsync(string datacenter) =>
        await RootsAsync(datacenter) is { Roots: { } all } roots
        && all.Single(static it => it.Active) is var root
        && await SignAsync(datacenter, roots.TrustDomain) is { } leaf
        && IsValid(leaf.CertPEM, root)
            ? root
            : null;

    /// <summary>
    /// Waits until both datacenters sign under the same root, and returns the primary's record of it.
    /// </summary>
    public async Task<CARoot> AgreedRootAsync()
    {
        CARoot? root = null;
        await world.UntilAsync(
            "both datacenters sign under one root",
            async () =>
                (root = await SigningRootAsync("dc1")) is not null && (await SigningRootAsync("dc2"))?.ID == root.ID
        );
        return root!; // The wait has seen it.
    }

    /// <summary>Repeats the write until it is acknowledged.</summary>
    public Task WriteAsync(ConfigEntry entry) =>
        world.UntilAsync(
            $"{entry.Kind} is written",
            async () => await TryAsync("dc1", ConfigEntryMethods.Apply, new(entry)) is { Error: null }
        );

    public Task<ConfigEntryResponse?> ReadAsync(string datacenter, string kind, string name) =>
        CallAsync(datacenter, ConfigEntryMethods.Get, new() { Kind = kind, Name = name });

    /// <summary>Waits until each datacenter has bound the route that the primary one has.</summary>
    public async Task BoundEverywhereAsync()
    {
        foreach (var datacenter in Datacenters)
        {
            await world.UntilAsync(
                $"{datacenter} has bound the route",
                async () =>
                    await RouteAsync("dc1") is { Services: [var service] }
                    && await RouteAsync(datacenter) is { Status.Conditions: [_, { Reason: "Bound" }] }
                    && (await ReadAsync(datacenter, ConfigEntryKinds.BoundApiGateway, "gw"))
                        ?.Entry?.As<BoundApiGateway>()
                        .Services?.Keys.SequenceEqual([service.Name]) == true
            );
        }
    }

    /// <summary>Null if the datacenter has no leader, or that gives no response.</summary>
    public async Task<RpcResult<TReply>?> TryAsync<TRequest, TReply>(
        string datacenter,
        RpcMethod<TRequest, TReply> method,
        TRequest request
    ) => world.FindLeader(datacenter) is { } leader ? await leader.TryAsync(method, request) : null;

    private async Task<TcpRoute?> RouteAsync(string datacenter) =>
        (await ReadAsync(datacenter, ConfigEntryKinds.TcpRoute, "r"))?.Entry?.As<TcpRoute>();

    private async Task<TReply?> CallAsync<TRequest, TReply>(
        string datacenter,
        RpcMethod<TRequest, TReply> method,
        TRequest request
    )
        where TReply : class => await TryAsync(datacenter, method, request) is { Error: null } it ? it.Value : null;
}
