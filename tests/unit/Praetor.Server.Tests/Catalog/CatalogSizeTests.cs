using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Sessions;
using Praetor.Model.Transactions;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Catalog;

/// <summary>Registrations and transactions have the same limits on what they make the state copy.</summary>
public sealed class CatalogSizeTests
{
    private const string Repeated = "would repeat names and tags for more than 8388608 bytes";

    private static readonly RegisterRequest OnNode = new() { Node = "n", Address = "10.0.0.1" };
    private static readonly NodeService Web = new() { ID = "web", Service = "web" };

    /// <summary>Bug: a name of 250,000 characters was copied into the keys of 7,000 checks.</summary>
    [Fact]
    public async Task Names_that_are_part_of_keys_have_at_most_1024_bytes()
    {
        await using var server = await RunningServer.StartAsync();
        var (longest, name) = (new string('é', 512), new string('é', 513));
        RegisterRequest[] requests =
        [
            OnNode with
            {
                Node = name,
            },
            OnNode with
            {
                Address = name,
            },
            OnNode with
            {
                Service = Web with { ID = name },
            },
            OnNode with
            {
                Service = Web with { Service = name },
            },
            OnNode with
            {
                Service = Web with { Address = name },
            },
            OnNode with
            {
                Service = Web with { Kind = name },
            },
            OnNode with
            {
                Service = Web with { Proxy = new() { DestinationServiceName = name } },
            },
            OnNode with
            {
                Check = new HealthCheck { Name = name },
            },
            OnNode with
            {
                Check = new HealthCheck { CheckID = "c", ServiceName = name },
            },
            OnNode with
            {
                Check = new HealthCheck { CheckID = "c", Status = name },
            },
        ];
        var entry = ConfigEntry.Create(ConfigEntryKinds.ServiceDefaults, new ServiceDefaults { Name = name });
        List<string?> errors =
        [
            (await server.TryAsync(ConfigEntryMethods.Apply, new ConfigEntryRequest(entry))).Error?.Text,
            await ApplyForErrorAsync(
                server,
                new TxnOp
                {
                    Node = new()
                    {
                        Verb = TxnVerb.Set,
                        Node = new Node { Name = name },
                    },
                }
            ),
            await ApplyForErrorAsync(
                server,
                new TxnOp
                {
                    Service = new()
                    {
                        Verb = TxnVerb.Cas,
                        Node = "n",
                        Service = Web with { ID = name },
                    },
                }
            ),
            await ApplyForErrorAsync(server, Set(new HealthCheck { Node = "n", CheckID = name })),
        ];
        foreach (var request in requests)
        {
            errors.Add((await server.TryAsync(CatalogMethods.Register, request)).Error?.Text);
        }

        Assert.All(
            errors,
            static error => Assert.EndsWith("is longer than 1024 bytes", error, StringComparison.Ordinal)
        );
        await server.CallAsync(CatalogMethods.Register, OnNode with { Node = longest });
        Assert.Null(
            await ApplyForErrorAsync(
                server,
                new TxnOp
                {
                    Node = new()
                    {
                        Verb = TxnVerb.Delete,
                        Node = new Node { Name = name },
                    },
                }
            )
        );
    }

    [Fact]
    public async Task Size_limit_counts_the_service_tags_once_for_each_check()
    {
        await using var server = await RunningServer.StartAsync();
        var request = OnNode with { Service = Web with { Tags = [new string('t', 450_000)] } };
        var checks = Checks(19, "web");

        var atOnce = await server.TryAsync(CatalogMethods.Register, request with { Checks = checks });
        await server.CallAsync(CatalogMethods.Register, request with { Checks = checks[..18] });

        Assert.Equal($"The checks of service \"web\" {Repeated}", atOnce.Error?.Text);
        Assert.Equal(atOnce.Error?.Text, await ApplyForErrorAsync(server, Set(checks[18])));
        Assert.Null(await ApplyForErrorAsync(server, Set(checks[17] with { Status = HealthStatus.Passing })));
    }

    [Fact]
    public async Task Size_limit_counts_the_node_name_once_for_each_check()
    {
        await using var server = await RunningServer.StartAsync();
        var node = new string('n', 1000);
        var request = OnNode with
        {
            Node = node,
            Checks = [.. Checks(800, "").Select(static it => it with { Node = "" })],
        };

        var result = await server.TryAsync(CatalogMethods.Register, request);

        Assert.Equal($"The checks of node \"{node}\" {Repeated}", result.Error?.Text);
    }

    /// <summary>Bug: fifty sessions of 30 KB took 500 MB, for the keys of their checks.</summary>
    [Fact]
    public async Task Long_node_name_lowers_the_number_of_checks_that_a_session_may_have()
    {
        await using var server = await RunningServer.StartAsync();
        var session = new Session { Node = new string('n', 960), NodeChecks = [.. Enumerable.Repeat("c", 32)] };
        await server.CallAsync(
            CatalogMethods.Register,
            OnNode with
            {
                Node = session.Node,
                Check = new() { CheckID = "c", Status = HealthStatus.Passing },
            }
        );

        Assert.Null(await CreateAsync(session));
        Assert.Equal(
            "A session of this node cannot have more than 32 checks",
            await CreateAsync(session with { Checks = ["c"] })
        );
        Assert.Equal(
            "Session TTL is longer than 1024 bytes",
            await CreateAsync(session with { Ttl = new string('0', 1024) + "1m" })
        );

        async Task<string?> CreateAsync(Session it) =>
            (await server.TryAsync(SessionMethods.Apply, new SessionRequest { Op = SessionOp.Create, Session = it }))
                .Error
                ?.Text;
    }

    private static HealthCheck[] Checks(int count, string service) =>
        [
            .. Enumerable
                .Range(0, count)
                .Select(it => new HealthCheck
                {
                    Node = "n",
                    CheckID = $"c{it}",
                    ServiceID = service,
                }),
        ];

    private static TxnOp Set(HealthCheck check) =>
        new()
        {
            Check = new TxnCheckOp { Verb = TxnVerb.Set, Check = check },
        };

    private static async Task<string?> ApplyForErrorAsync(RunningServer server, TxnOp operation) =>
        (await server.CallAsync(TxnMethods.Apply, new TxnRequest { Ops = [operation] })).Errors?.Single().What;
}
