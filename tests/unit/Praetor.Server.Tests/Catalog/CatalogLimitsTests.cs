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

    private static readonly NodeService Web = new() { ID = "web", Service = "web" };
    private static readonly NodeService Tagged = Web with { Tags = [new string('t', 450_000)] };

    private readonly StateStore _store = new();

    [Fact]
    public void Node_can_have_3000_checks_with_long_outputs()
    {
        var output = new string('o', 4096);
        var checks = Array.ConvertAll(Checks(3000, ""), it => it with { Output = output });
        Register(Web, checks[1..]);

        Assert.Null(Validate(null, checks[..1]));
    }

    [Fact]
    public void Instance_can_have_100_tags_and_100_checks() =>
        Assert.Null(
            Validate(Web with { Tags = [.. Enumerable.Repeat(new string('t', 100), 100)] }, Checks(100, "web"))
        );

    [Theory]
    [InlineData(640, false)]
    [InlineData(1000, true)]
    public void Node_can_have_ten_times_the_metadata_of_an_agent(int pairs, bool isRejected)
    {
        var meta = Enumerable.Range(0, pairs).ToDictionary(static it => $"{it:d128}", static _ => new string('v', 512));

        Assert.Equal(isRejected, CatalogLimits.Validate(_store.View(), [], [], [new Node { Meta = meta }]) is not null);
    }

    [Fact]
    public void Total_size_of_a_request_is_limited_even_if_it_adds_nothing()
    {
        var check = Checks(1, "web")[0];
        Register(Tagged, [check]);

        Assert.Equal($"The checks of one request {Repeated}", Validate(null, [.. Enumerable.Repeat(check, 19)]));
    }

    /// <summary>Bug: one sidecar with 200,000 upstreams kept all other writes waiting for four seconds.</summary>
    [Theory]
    [InlineData(5_000, false)]
    [InlineData(50_000, true)]
    public void Services_of_a_request_are_limited_in_bytes(int upstreams, bool isRejected)
    {
        var sidecar = Web with { Proxy = new() { Upstreams = [.. Enumerable.Repeat(new Upstream(), upstreams)] } };

        Assert.Equal(isRejected, Validate(sidecar, []) is not null);
    }

    /// <summary>Bug: a transaction of 86 KB made the state build a million addresses.</summary>
    [Theory]
    [InlineData(10, false)]
    [InlineData(500, true)]
    public void Size_limit_counts_the_virtual_IPs_of_each_terminating_gateway_instance(int count, bool isRejected)
    {
        var entry = new TerminatingGateway
        {
            Name = "web",
            Services = [.. Enumerable.Range(0, 1000).Select(static it => new LinkedService { Name = $"s{it}" })],
        };
        using var transaction = _store.Begin(1);
        transaction.SetConfigEntry(ConfigEntry.Create(ConfigEntryKinds.TerminatingGateway, entry));
        transaction.Commit();

        var gateway = Web with { Kind = ServiceKinds.TerminatingGateway };
        var fault = CatalogLimits.Validate(_store.View(), [.. Enumerable.Repeat(("n", gateway), count)], [], []);

        Assert.Equal(isRejected, fault is not null);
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

    private string? Validate(NodeService? service, HealthCheck[] checks) =>
        CatalogLimits.Validate(_store.View(), service is null ? [] : [("n", service)], checks, []);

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
