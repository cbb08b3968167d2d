using Praetor.Agent.Local;
using Praetor.Agent.Registration;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.AntiEntropy;

/// <summary>Bug: after its token was deleted, a dead instance stayed healthy in the catalog.</summary>
public sealed class DeniedChecksTests
{
    private const string Deleted = "deleted";
    private const string Valid = "valid";

    private readonly AntiEntropySimulation _simulation = new(seed: 1);

    private FakeCatalog Catalog => _simulation.Catalog;

    [Fact]
    public void Instance_leaves_the_catalog_when_its_check_is_critical_and_returns_only_with_a_valid_token()
    {
        AddService("web", Deleted);
        AddCheck("alive", "web", Deleted);
        RunAfterDeletion(async () =>
        {
            await ReportAsync("alive", HealthStatus.Warning);
            await SeveralSyncsAsync();
            Assert.Equal(["web"], Catalog.Services.Keys);

            await ReportAsync("alive", HealthStatus.Critical);
            Assert.Empty(Catalog.Services);

            await ReportAsync("alive", HealthStatus.Passing);
            await SeveralSyncsAsync();
            Assert.Empty(Catalog.Services);

            Catalog.DeletedTokens.Clear();
            await SeveralSyncsAsync();
            Assert.Equal("", _simulation.Difference());
        });
    }

    [Fact]
    public void Valid_tokens_of_the_service_and_of_other_checks_do_not_register_a_dead_instance_again()
    {
        AddService("web", Valid);
        AddCheck("alive", "web", Deleted);
        AddCheck("other", "web", Valid);
        RunAfterDeletion(async () =>
        {
            await ReportAsync("alive", HealthStatus.Critical);
            await SeveralSyncsAsync();
            Assert.Empty(Catalog.Services);
            Assert.DoesNotContain(Catalog.Requests, static it => it is RegisterRequest { Token: Valid });

            await ReportAsync("alive", HealthStatus.Passing);
            Assert.Equal(["web", "other"], Catalog.Services.Keys.Concat(Catalog.Checks.Keys));
        });
    }

    [Fact]
    public void Several_denied_checks_of_one_service_cause_no_further_requests_until_the_next_sync()
    {
        AddService("web", Deleted);
        AddCheck("first", "web", Deleted);
        AddCheck("second", "web", Deleted);
        RunAfterDeletion(async () =>
        {
            await Task.WhenAll(
                ReportAsync("first", HealthStatus.Critical),
                ReportAsync("second", HealthStatus.Critical)
            );

            Assert.Empty(Catalog.Services);
            Assert.False(_simulation.Local.View.HasChanges);
        });
    }

    [Fact]
    public void Initial_status_after_a_restart_removes_neither_an_instance_nor_its_sidecar()
    {
        AddService("web", Deleted);
        AddService("proxy", Deleted);
        RunAfterDeletion(async () =>
        {
            AddCheck("alive", "web", Deleted, HealthStatus.Critical);
            AddCheck("alias", "proxy", Deleted, type: new CheckType { AliasService = "web" });
            await ReportAsync("alias", HealthStatus.Critical);
            await SeveralSyncsAsync();
            Assert.Equal(["proxy", "web"], Catalog.Services.Keys);

            await ReportAsync("alive", HealthStatus.Critical);
            await SeveralSyncsAsync();
            Assert.Empty(Catalog.Services);
        });
    }

    /// <summary>A removal without a service ID would remove the whole node.</summary>
    [Theory]
    [InlineData("WEB")]
    [InlineData("Consul")]
    [InlineData("")]
    public void Denied_check_removes_no_record_of_another_owner(string serviceId)
    {
        AddService("web", Valid);
        AddService("WEB", Deleted);
        AddService("Consul", Deleted);
        AddCheck("alive", serviceId, Deleted);
        RunAfterDeletion(async () =>
        {
            await ReportAsync("alive", HealthStatus.Critical);

            Assert.Equal(Deleted, Assert.IsType<RegisterRequest>(Assert.Single(Catalog.Requests)).Token);
        });
    }

    [Fact]
    public void Maintenance_mode_outlasts_the_token_that_enabled_it()
    {
        AddService("web", Valid);
        RunAfterDeletion(async () =>
        {
            var ofService = Maintenance.CreateServiceCheck("n", AntiEntropySimulation.Service("web"), "");
            _simulation.Local.Change(view =>
                view.With(new CheckEntry { Check = Maintenance.CreateNodeCheck("n", ""), Token = Deleted })
                    .With(new CheckEntry { Check = ofService, Token = Deleted })
            );
            await SeveralSyncsAsync();
            Assert.Equal([Maintenance.NodeCheckId], Catalog.Services.Keys.Concat(Catalog.Checks.Keys));

            _simulation.Local.Change(view =>
                view.WithoutCheck(Maintenance.NodeCheckId).WithoutCheck(ofService.CheckID)
            );
            await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
            Assert.Equal("", _simulation.Difference());
        });
    }

    private void AddService(string id, string token) =>
        _simulation.Local.Change(view =>
            view.With(new ServiceEntry { Service = AntiEntropySimulation.Service(id), Token = token })
        );

    private void AddCheck(
        string id,
        string serviceId,
        string token,
        string status = HealthStatus.Passing,
        CheckType? type = null
    )
    {
        var entry = new CheckEntry
        {
            Check = AntiEntropySimulation.Check(id, serviceId, status),
            Type = type ?? new CheckType { Ttl = GoDuration.FromSeconds(10) },
            Token = token,
        };
        _simulation.Local.Change(view => view.With(entry));
    }

    private void RunAfterDeletion(Func<Task> scenario) =>
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(5));
                Assert.Equal("", _simulation.Difference());
                Catalog.DeletedTokens.Add(Deleted);
                Catalog.Requests.Clear();
                await scenario();
            },
            TimeSpan.FromHours(1)
        );

    private Task ReportAsync(string id, string status)
    {
        _simulation.Local.Change(view =>
            view.WithResult(id, null, status, status, _simulation.World.Now, TimeSpan.Zero)
        );
        return _simulation.WaitAsync(TimeSpan.FromSeconds(1));
    }

    private Task SeveralSyncsAsync() => _simulation.WaitAsync(TimeSpan.FromMinutes(5));
}
