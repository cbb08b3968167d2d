using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Proxies;
using Praetor.Server.Catalog;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Catalog;

public sealed class CatalogLimitsTests
{
    private const string Repeated = "would repeat names and tags for more than 8388608 bytes";
    private const string Full = "Node \"n\" would have more than 50000 services and checks";

    private static readonly NodeService Web = new() { ID = "web", Service = "web" };
    private static readonly NodeService Tagged = Web with { Tags = [new string('t', 450_000)] };

    private readonly StateStore _store = new();
    private readonly CatalogLimits _limits;

    public CatalogLimitsTests() => _limits = new CatalogLimits(_store, memoryBytes: 512 << 20);

    [Fact]
    public void Tags_and_checks_that_arrive_at_the_same_moment_are_measured_together()
    {
        Register(Web, []);
        using (var tags = _limits.Admit([("N", Tagged)], [], Authorizer.ManageAll))
        {
            Assert.Null(tags.Fault);
            Assert.Equal($"The checks of service \"web\" {Repeated}", FaultOf(null, Checks(100, "web")));
        }

        using (var checks = _limits.Admit([], Checks(100, "web"), Authorizer.ManageAll))
        {
            Assert.Null(checks.Fault);
            Assert.Equal($"The checks of service \"web\" {Repeated}", FaultOf(Tagged, []));
        }

        Assert.Null(FaultOf(Tagged, []));
    }

    [Fact]
    public void Request_is_limited_in_sum_also_if_it_adds_nothing()
    {
        var check = Checks(1, "web")[0];
        Register(Tagged, [check]);

        Assert.Equal($"The checks of one request {Repeated}", FaultOf(null, [.. Enumerable.Repeat(check, 19)]));
    }

    /// <summary>Bug: one sidecar with 200,000 upstreams kept all other writes waiting for four seconds.</summary>
    [Theory]
    [InlineData(5_000, false)]
    [InlineData(50_000, true)]
    public void Services_of_a_limited_token_are_limited_in_bytes(int upstreams, bool isRefused)
    {
        var sidecar = Web with { Proxy = new() { Upstreams = [.. Enumerable.Repeat(new Upstream(), upstreams)] } };

        Assert.Equal(isRefused, FaultOf(sidecar, [], Authorizer.DenyAll) is not null);
    }

    [Fact]
    public void Full_node_takes_updates_and_the_records_of_a_token_that_did_not_fill_it()
    {
        var checks = Checks(49_998, "web");
        var db = new NodeService { ID = "db", Service = "db" };
        Register(Web, checks[..100]);
        using var unapplied = _limits.Admit([], checks[100..], Authorizer.ManageAll);
        using var last = _limits.Admit([], [new HealthCheck { Node = "n", CheckID = "last" }], Authorizer.ManageAll);
        Assert.True(PolicyParser.TryParse("service \"db\" { policy = \"write\" }", out var rules, out _));

        Assert.Null(unapplied.Fault ?? last.Fault);
        Assert.Equal(Full, FaultOf(db, []));
        Assert.Null(FaultOf(Web, checks[..1]));
        Assert.Null(FaultOf(db, [], new Authorizer(new RuleSet(rules, allowsByDefault: false), "a")));
    }

    /// <summary>Bug: 0.9 MB of registrations took the agent of a watcher to 1.8 GB.</summary>
    [Fact]
    public void Limited_token_cannot_multiply_tags_by_checks_in_either_order_but_updates_what_is_stored()
    {
        var (tagged, checks) = (Web with { Tags = [.. Enumerable.Repeat("", 1000)] }, Checks(101, "web"));

        Assert.Null(FaultOf(tagged, checks[..8], Authorizer.DenyAll));
        Assert.Contains(
            "more than 8 checks",
            FaultOf(tagged, checks[..9], Authorizer.DenyAll),
            StringComparison.Ordinal
        );
        Register(Web, checks[..100]);
        Assert.NotNull(FaultOf(tagged, [], Authorizer.DenyAll));
        Register(tagged, checks[..100]);
        Assert.NotNull(FaultOf(null, checks[100..], Authorizer.DenyAll));
        Assert.Null(FaultOf(tagged, checks[..100], Authorizer.DenyAll));
    }

    /// <summary>Bug: a hundred sidecars with merged settings, 29 KB of requests, ended a server with 1 GiB.</summary>
    [Fact]
    public void Service_is_limited_in_sum_with_its_unapplied_writes_and_its_health_is_not()
    {
        var large = Web with { SocketPath = new string('p', 3 << 20) };
        var check = Checks(1, "web")[0] with { Status = HealthStatus.Passing };
        Register(large, [check]);
        using (var second = _limits.Admit([("m", large)], [], Authorizer.DenyAll))
        {
            Assert.Null(second.Fault);
            Assert.Contains(
                "more memory",
                FaultOf(large with { ID = "3" }, [], Authorizer.DenyAll),
                StringComparison.Ordinal
            );
        }

        Assert.Null(FaultOf(large with { ID = "3" }, [], Authorizer.DenyAll));
        Register(large with { ID = "2" }, []);
        Register(large with { ID = "3" }, []);

        Assert.NotNull(FaultOf(large with { ID = "4" }, [], Authorizer.DenyAll));
        Assert.NotNull(FaultOf(null, Checks(2, "web"), Authorizer.DenyAll));
        Assert.Null(FaultOf(large, [check with { Status = HealthStatus.Critical }], Authorizer.DenyAll));
        Assert.NotNull(FaultOf(large, [check with { Output = "long" }], Authorizer.DenyAll));
        Assert.Null(FaultOf(large with { ID = "db", Service = "db" }, [], Authorizer.DenyAll));
    }

    /// <summary>Bug: a leader kept its estimate of a service while an operator or another leader wrote to it.</summary>
    [Fact]
    public void Service_counts_with_what_was_written_without_an_admission()
    {
        Assert.Null(FaultOf(Web, [], Authorizer.DenyAll));
        Register(Web with { ID = "2", SocketPath = new string('p', 9 << 20) }, []);
        Assert.NotNull(FaultOf(Web, [], Authorizer.DenyAll));
        Register(Web with { ID = "2" }, []);
        Assert.Null(FaultOf(Web, [], Authorizer.DenyAll));
    }

    /// <summary>Bug: the token of one node made the lists of all services fail that had an instance there.</summary>
    [Fact]
    public void Limited_token_cannot_make_a_node_long_but_changes_its_health()
    {
        var checks = Checks(300, "");
        Register(Tagged, [.. Checks(303, "web")[300..], .. checks[..200]]);
        Assert.Null(FaultOf(null, checks[200..210], Authorizer.DenyAll));
        Assert.NotNull(FaultOf(null, checks[200..], Authorizer.DenyAll));
        Assert.NotNull(FaultOf(null, [checks[0] with { Notes = new string('n', 1 << 20) }], Authorizer.DenyAll));

        Register(Web, checks);
        var failed = checks[0] with { Status = HealthStatus.Warning, Output = new string('o', 4096) };
        Assert.Null(FaultOf(null, [failed], Authorizer.DenyAll));

        var node = new Node { Meta = new SortedList<string, string> { ["k"] = new('v', 100_000) } };
        using var admission = _limits.Admit([], [], Authorizer.DenyAll, node);
        Assert.StartsWith("The addresses and metadata", admission.Fault, StringComparison.Ordinal);
    }

    [Fact]
    public void Checks_of_a_limited_token_are_limited_in_number()
    {
        Assert.Null(FaultOf(Web, Checks(2000, "web"), Authorizer.DenyAll));
        Assert.Equal(
            "One request cannot have more than 2000 checks",
            FaultOf(Web, Checks(2001, "web"), Authorizer.DenyAll)
        );
    }

    [Fact]
    public void Node_with_a_long_name_has_room_for_fewer_records()
    {
        var node = new string('n', 1024);
        using var admission = _limits.Admit(
            Enumerable.Range(0, 10_001).Select(it => (node, Web with { ID = $"{it}" })),
            [],
            Authorizer.ManageAll
        );

        Assert.EndsWith("more than 10000 services and checks", admission.Fault, StringComparison.Ordinal);
    }

    /// <summary>Bug: a transaction of 86 KB made the state build a million addresses.</summary>
    [Theory]
    [InlineData(10, false)]
    [InlineData(500, true)]
    public void Instances_of_a_terminating_gateway_count_with_their_addresses(int count, bool isRefused)
    {
        var entry = new TerminatingGateway
        {
            Name = "web",
            Services = [.. Enumerable.Range(0, 1000).Select(static it => new LinkedService { Name = $"s{it}" })],
        };
        using var transaction = _store.Begin(1);
        transaction.SetConfigEntry(ConfigEntry.Of(ConfigEntryKinds.TerminatingGateway, entry));
        transaction.Commit();

        var gateway = Web with { Kind = ServiceKinds.TerminatingGateway };
        using var admission = _limits.Admit(Enumerable.Repeat(("n", gateway), count), [], Authorizer.DenyAll);

        Assert.Equal(isRefused, admission.Fault is not null);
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

    private string? FaultOf(NodeService? service, HealthCheck[] checks, Authorizer? rights = null)
    {
        using var admission = _limits.Admit(
            service is null ? [] : [("n", service)],
            checks,
            rights ?? Authorizer.ManageAll
        );
        return admission.Fault;
    }

    private void Register(NodeService service, HealthCheck[] checks)
    {
        using var transaction = _store.Begin(1);
        Assert.True(
            transaction
                .EnsureRegistration(
                    new RegisterRequest
                    {
                        Node = "n",
                        Service = service,
                        Checks = checks,
                    }
                )
                .IsDone
        );
        transaction.Commit();
    }
}
