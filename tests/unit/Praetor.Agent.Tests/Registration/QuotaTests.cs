using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Agent.Registration;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.Registration;

/// <summary>Bug: the token of one service could fill the memory of an agent. Here a token has 100,000 bytes, and all have 240,000.</summary>
public sealed class QuotaTests
{
    private static readonly CheckType Ttl = new() { Name = "ttl", Ttl = GoDuration.FromSeconds(600) };
    private static readonly Registrant Web = new("secret") { Account = "web" };

    [Fact]
    public void Each_token_has_a_share_and_all_have_a_sum_but_for_a_management_token() =>
        new RegistrarWorld().Live(async registrar =>
        {
            Assert.Equal(8, await FillAsync(registrar, Web));
            Assert.Equal(8, await FillAsync(registrar, Web with { Account = "pay" }));
            Assert.Equal(5, await FillAsync(registrar, Web with { Account = "api" }));
            Assert.Equal(20, await FillAsync(registrar, Registrant.Of("", Authorizer.ManageAll)));
        });

    [Fact]
    public void Logins_with_the_same_rules_share_a_quota()
    {
        Assert.Equal(AccountOf("first", rules: "web"), AccountOf("second", rules: "web"));
        Assert.NotEqual(AccountOf("first", rules: "web"), AccountOf("first", rules: "pay"));

        static string AccountOf(string accessor, string rules)
        {
            var rights = new Authorizer(new RuleSet([], allowsByDefault: false), accessor)
            {
                Token = new() { AuthMethod = "k8s" },
                Sources = [new("templated-policy", "builtin/service") { Text = rules }],
            };
            return Registrant.Of("", rights).Account;
        }
    }

    [Fact]
    public void After_a_restart_with_less_memory_all_is_loaded_and_only_growth_is_refused()
    {
        var (disk, none) = (new MemoryDisk(), CancellationToken.None);
        new RegistrarWorld(disk).Live(registrar => FillAsync(registrar, Web));
        new RegistrarWorld(disk, memoryBytes: 600_000).Live(async registrar =>
        {
            Assert.Equal(
                "The services and checks of this token would take more than 50000 bytes, which needs an agent with more memory",
                (await registrar.RegisterCheckAsync(new() { Type = Ttl, ServiceID = "web0" }, Web, none))?.Text
            );
            Assert.Null(await registrar.ReportAsync("service:web0", HealthStatus.Warning, new string('x', 4096), none));
            Assert.Equal(8, await FillAsync(registrar, Web));
            Assert.NotNull(await registrar.SetServiceMaintenanceAsync("web0", true, new string('x', 257), Web, none));
            Assert.Null(await registrar.SetServiceMaintenanceAsync("web0", true, "", Web, none));
            Assert.Null(await registrar.DeregisterServiceAsync("web0", none));
        });
    }

    [Fact]
    public void A_deregistered_service_counts_until_the_catalog_has_removed_it()
    {
        var world = new RegistrarWorld();
        world.Live(async registrar =>
        {
            await FillAsync(registrar, Web, count: 1);
            var held = world.Local.View.Charges.Total;
            await registrar.DeregisterServiceAsync("web0", CancellationToken.None);
            var view = world.Local.View;
            Assert.Equal(held, view.Charges.Of("web"));
            Assert.Equal(0, view.RemoveDeleted(view.Services["web0"]).Charges.Total);
        });
    }

    [Fact]
    public void An_output_stays_near_the_length_that_was_counted()
    {
        var world = new RegistrarWorld();
        world.Live(registrar => FillAsync(registrar, Web, count: 1));
        world.Runner.Publish("service:web0", null, HealthStatus.Critical, new string('x', 100_000), TimeSpan.Zero);
        Assert.InRange(world.Local.View.Checks["service:web0"].Check.Output.Length, 4096, 5200);
    }

    [Fact]
    public void Five_thousand_services_of_one_token_fit_a_container_of_one_gibibyte() =>
        new RegistrarWorld(memoryBytes: 768 << 20).Live(async registrar =>
            Assert.Equal(5000, await FillAsync(registrar, Web, count: 5000))
        );

    /// <summary>Registers all at once, each with another token in its definition, and counts those that are accepted.</summary>
    private static async Task<int> FillAsync(Registrar registrar, Registrant client, int count = 20)
    {
        var faults = await Task.WhenAll(
            Enumerable
                .Range(0, count)
                .Select(n => new ServiceDefinition
                {
                    Name = $"{client.Account}{n}",
                    Token = $"{n}",
                    Check = Ttl,
                })
                .Select(it => registrar.RegisterServiceAsync(it, client, false, CancellationToken.None).AsTask())
        );
        return faults.Count(static it => it is null);
    }
}
