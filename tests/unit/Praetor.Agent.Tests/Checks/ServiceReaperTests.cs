using Praetor.Agent.Tests.Registration;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.Checks;

public sealed class ServiceReaperTests
{
    private readonly RegistrarWorld _world = new();

    /// <summary>Bug: the services were chosen once, and without a leader each removal takes seconds.</summary>
    [Fact]
    public void A_service_that_recovers_while_another_is_deregistered_stays() =>
        _world.Live(async registrar =>
        {
            await RegisterCriticalAsync("a");
            await RegisterCriticalAsync("b");
            await RegisterCriticalAsync("c");
            _world.CatalogTakes = TimeSpan.FromSeconds(7);
            using var stopping = new CancellationTokenSource();
            var reaping = _world.ReapAsync(stopping.Token);
            await _world.WaitAsync(TimeSpan.FromSeconds(91));
            Assert.Equal(["b", "c"], ServiceIds());

            await registrar.ReportAsync("service:b", HealthStatus.Passing, "", CancellationToken.None);
            await _world.WaitAsync(TimeSpan.FromSeconds(20));

            Assert.Equal(["b"], ServiceIds());
            stopping.Cancel();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => reaping);
        });

    private async Task RegisterCriticalAsync(string name)
    {
        var check = new CheckType
        {
            Ttl = GoDuration.FromSeconds(600),
            DeregisterCriticalServiceAfter = GoDuration.FromSeconds(70),
        };
        var service = new ServiceDefinition { Name = name, Check = check };
        await _world.Registrar.RegisterServiceAsync(service, "", replaceChecks: false, CancellationToken.None);
        await _world.Registrar.ReportAsync($"service:{name}", HealthStatus.Critical, "", CancellationToken.None);
    }

    private IEnumerable<string> ServiceIds() => _world.Local.View.LiveServices.Select(static it => it.Service.ID);
}
