using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.ServiceDiscovery;

namespace Praetor.Packages.Tests;

public sealed class DiscoveryTests(AgentProcess agent) : ApplicationTests(agent)
{
    // dotnet/extensions#7013. Microsoft's resolver drops a provider that nobody has asked for 10 to 20 s.
    [Fact]
    [Trait("Needs", "Time")]
    public async Task Yarp_follows_a_change_after_a_quiet_time()
    {
        await using var bystander = new Bystander();
        await using var old = await StartAsync("quiet");
        await using var proxy = await ProxyAsync(
            "http://quiet",
            it => it.Services.AddSingleton<IServiceEndpointProviderFactory>(bystander)
        );
        await Eventually.TrueAsync(() => bystander.WasDropped);
        await using var next = await StartAsync("quiet");
        await RespondsAsync(old, proxy.Urls.Single(), next);
    }

    // microsoft/aspire#16400; gravitee-io/issues#2069
    [Fact]
    public async Task Port_that_changes_during_a_refresh_is_followed()
    {
        await using var bystander = new Bystander();
        await using var app = await StartAsync(
            "slow",
            it => it.Services.AddSingleton<IServiceEndpointProviderFactory>(bystander)
        );
        await using var other = await StartAsync("other");
        await RegisterAsync("raced", app);
        await RespondsAsync(app, "http://raced", app);
        bystander.Steps.Writer.TryWrite(async () =>
        {
            await Eventually.TrueAsync(async () =>
                (await Agent.Client.Health.ListInstancesAsync("raced")).Value[0].Service.Port == 1
            );
            await RegisterAsync("raced", other);
            await RespondsAsync(other, "http://raced", other);
        });
        await Agent.Client.Agent.RegisterServiceAsync(new() { Name = "raced", Port = 1 });
        await RespondsAsync(app, "http://raced", other);
    }

    [Fact]
    public async Task Discovery_waits_at_the_agent_with_the_index_of_the_last_response()
    {
        var indexes = new ConcurrentQueue<string?>();
        await using var gateway = await Gateway.StartAsync(Agent);
        gateway.Fault = it =>
        {
            indexes.Enqueue(it.Query["index"]);
            return Gateway.Respond(200, "[]", "42");
        };
        await using var proxy = await ProxyAsync(
            "http://awaited",
            it => it.Configuration["Praetor:Address"] = $"{gateway.Address}"
        );
        await Eventually.TrueAsync(() => indexes.Contains("42"));
    }

    // Ocelot#2117; Steeltoe#331
    [Fact]
    public async Task Url_and_loopback_address_of_another_node_are_skipped()
    {
        foreach (var address in new[] { "http://orders", "a\uFFFDb", "localhost", "127.0.0.1", "2001:db8::1" })
        {
            await Agent.Client.Catalog.RegisterAsync(
                new()
                {
                    Node = "far",
                    Address = "203.0.113.9",
                    Service = new()
                    {
                        Name = "far",
                        Id = address,
                        Address = address,
                        Port = 81,
                    },
                }
            );
        }

        await using var app = await StartAsync("innocent");
        await Eventually.TrueAsync(async () => await ResolveAsync(app, "http://far") is ["http://[2001:db8::1]:81"]);
    }

    [Fact]
    public async Task Other_settings_of_a_service_do_not_hide_the_catalog()
    {
        await using var app = await StartAsync("timed", it => it.Configuration["Services:timed:Timeout"] = "5");
        await RespondsAsync(app, "http://timed", app);
    }

    [Fact]
    public async Task Application_that_does_not_register_uses_its_sidecar_too()
    {
        await using var app = await ProxyAsync(
            "http://billing",
            it => it.Configuration["Praetor:Service:Upstreams:billing"] = "9191"
        );
        Assert.Equal(["http://127.0.0.1:9191"], await ResolveAsync(app, "http://billing"));
    }

    [Fact]
    public async Task Configured_address_wins_over_the_catalog()
    {
        await using var app = await StartAsync(
            "vault",
            it => it.Configuration["Services:vault:https:0"] = "https://vault.example:8200"
        );
        Assert.Contains("vault.example", Assert.Single(await ResolveAsync(app, "https+http://vault")));
    }

    [Fact]
    [Trait("Needs", "Time")]
    public async Task Unknown_names_hold_few_connections_and_are_still_followed()
    {
        var connections = new ConcurrentBag<string>();
        await using var gateway = await Gateway.StartAsync(Agent);
        await using var app = await StartAsync(
            "flooded",
            it => it.Configuration["Praetor:Address"] = $"{gateway.Address}"
        );
        gateway.Fault = it =>
        {
            connections.Add(it.HttpContext.Connection.Id);
            return null;
        };
        await Task.WhenAll(Enumerable.Range(0, 100).Select(it => ResolveAsync(app, $"http://unknown{it}")));
        await RegisterAsync("unknown99", app);
        await Eventually.TrueAsync(async () => (await ResolveAsync(app, "http://unknown99")).SequenceEqual(app.Urls));
        Assert.InRange(connections.Distinct().Count(), 1, 60);
    }

    /// <summary>Bug: the stream began with an older state than the query before it, and an old address returned.</summary>
    [Fact]
    public async Task Outdated_state_of_a_stream_brings_no_instance_back()
    {
        const string Outdated = """
            event: reset
            data: {}

            event: state
            data: {"Index":1,"Instances":[{"Node":{"Node":"n","Address":"127.0.0.1"},"Service":{"ID":"relocated","Service":"relocated","Port":1},"Checks":[]}]}

            event: synced
            data: {"Index":1}
            id: 1


            """;
        await using var gateway = await Gateway.StartAsync(Agent);
        await using var callee = await StartAsync("relocated");
        await using var caller = await StartCallerAsync(it =>
            it.Configuration["Praetor:Address"] = $"{gateway.Address}"
        );
        var reads = 0;
        gateway.Fault = it =>
            it.Path == "/v1/praetor/watch" ? Results.Text(Outdated, "text/event-stream").ExecuteAsync
            : Interlocked.Increment(ref reads) > 1 ? Gateway.HangAsync
            : null;

        await ResolveAsync(caller, "http://relocated");
        await Eventually.TrueAsync(() => reads > 1);

        Assert.Equal(callee.Urls, await ResolveAsync(caller, "http://relocated"));
    }

    // Steeltoe#343
    [Fact]
    [Trait("Needs", "Time")]
    public async Task First_call_finds_a_service_while_the_first_agent_hangs()
    {
        await using var gateway = await Gateway.StartAsync(Agent);
        gateway.Fault = _ => Gateway.HangAsync;
        await using var callee = await StartAsync("there");
        await using var caller = await StartCallerAsync(it =>
            it.Configuration["Praetor:Address"] = $"{gateway.Address},{Agent.Address}"
        );
        Assert.Equal(callee.Urls, await ResolveAsync(caller, "http://there"));
    }

    [Fact]
    [Trait("Needs", "Time")]
    public async Task Instances_are_kept_for_a_while_when_the_agent_returns_without_them()
    {
        await using var gateway = await Gateway.StartAsync(Agent);
        gateway.HasChangeStream = false;
        await using var app = await StartAsync(
            "patient",
            it => it.Configuration["Praetor:Address"] = $"{gateway.Address}"
        );
        await RegisterAsync("forgotten", app);
        await RespondsAsync(app, "http://forgotten", app);
        gateway.Fault = it => it.Method == "GET" ? Gateway.Respond(502, "") : null;
        // The second shows that the client has seen the first.
        await gateway.FaultsAsync(2);
        gateway.Fault = it => it.Method == "GET" ? Gateway.Respond(200, "[]", "1") : null;
        await gateway.FaultsAsync(2);
        Assert.Equal(app.Urls, await ResolveAsync(app, "http://forgotten"));
        await Eventually.TrueAsync(async () => !(await ResolveAsync(app, "http://forgotten")).SequenceEqual(app.Urls));
    }

    [Fact]
    public async Task Discovery_leaves_an_outdated_agent_and_keeps_its_list_when_all_are_outdated()
    {
        await using Gateway first = await Gateway.StartAsync(Agent),
            second = await Gateway.StartAsync(Agent);
        first.HasChangeStream = second.HasChangeStream = false;
        first.Fault = _ => Respond(port: 1, knowsLeader: "false");
        second.Fault = _ => Respond(port: 2, knowsLeader: "true");
        await using var caller = await StartCallerAsync(it =>
            it.Configuration["Praetor:Address"] = $"{first.Address},{second.Address}"
        );
        await Eventually.TrueAsync(async () => await ResolveAsync(caller, "http://db") is ["http://203.0.113.1:2"]);

        second.Fault = first.Fault;
        await first.FaultsAsync(2);
        Assert.Equal(["http://203.0.113.1:2"], await ResolveAsync(caller, "http://db"));

        static RequestDelegate Respond(int port, string knowsLeader) =>
            it =>
            {
                it.Response.Headers["X-Consul-KnownLeader"] = knowsLeader;
                var json = $$"""[{"Node":{"Node":"n","Address":"203.0.113.1"},"Service":{"Port":{{port}} } }]""";
                return Gateway.Respond(200, json, "1")(it);
            };
    }

    [Fact]
    public async Task Only_the_newest_copy_of_a_moved_instance_counts()
    {
        foreach (
            var (port, moves, status) in new[]
            {
                (1, 0, "passing"),
                (1, 1, "critical"),
                (2, 0, "passing"),
                (2, 1, "passing"),
            }
        )
        {
            var meta = new Dictionary<string, string> { ["praetor-run"] = $"{port}", ["praetor-moves"] = $"{moves}" };
            await Agent.Client.Catalog.RegisterAsync(
                new()
                {
                    Node = $"agent{moves}",
                    Address = "203.0.113.1",
                    Service = new()
                    {
                        Name = "moved",
                        Id = $"{port}",
                        Port = port,
                        Meta = meta,
                    },
                    Checks =
                    [
                        new()
                        {
                            CheckId = $"{port}",
                            ServiceId = $"{port}",
                            Status = status,
                        },
                    ],
                }
            );
        }

        await using var caller = await StartCallerAsync();
        Assert.Equal(["http://203.0.113.1:2"], await ResolveAsync(caller, "http://moved"));
    }

    [Theory]
    [InlineData("praetor-moves", "", true)]
    [InlineData("praetor-moves", "db", false)]
    [InlineData("other", "", false)]
    public async Task Last_instance_is_kept_only_if_it_can_move_and_only_its_node_is_critical(
        string metaKey,
        string checkedService,
        bool isKept
    )
    {
        await using var gateway = await Gateway.StartAsync(Agent);
        gateway.HasChangeStream = false;
        gateway.Fault = _ => Respond("passing");
        await using var caller = await StartCallerAsync(it =>
            it.Configuration["Praetor:Address"] = $"{gateway.Address}"
        );
        await Eventually.TrueAsync(IsResolvedAsync);

        gateway.Fault = _ => Respond("critical");
        await gateway.FaultsAsync(3);
        Assert.Equal(isKept, await IsResolvedAsync());

        async Task<bool> IsResolvedAsync() => await ResolveAsync(caller, "http://db") is ["http://203.0.113.1:81"];

        RequestDelegate Respond(string status) =>
            Gateway.Respond(
                200,
                $$"""
                [{"Node":{"Node":"n","Address":"203.0.113.1"},"Service":{"ID":"db","Port":81,"Meta":{"{{metaKey}}":"0"} },
                  "Checks":[{"CheckID":"maintenance","ServiceID":"{{checkedService}}","Status":"{{status}}"}]}]
                """,
                "1"
            );
    }

    /// <summary>A provider after ours, which takes part in each refresh and is dropped with ours.</summary>
    private sealed class Bystander : IServiceEndpointProviderFactory, IServiceEndpointProvider
    {
        public Channel<Func<Task>> Steps { get; } = Channel.CreateUnbounded<Func<Task>>();

        public bool WasDropped { get; private set; }

        public bool TryCreateProvider(ServiceEndpointQuery query, out IServiceEndpointProvider provider) =>
            (provider = this) is not null;

        public ValueTask PopulateAsync(IServiceEndpointBuilder endpoints, CancellationToken cancellationToken) =>
            Steps.Reader.TryRead(out var step) ? new(step()) : default;

        public ValueTask DisposeAsync()
        {
            WasDropped = true;
            return default;
        }
    }
}
