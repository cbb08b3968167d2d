using Praetor.Agent.Proxies;
using Praetor.Agent.Tests.Registration;
using Praetor.Foundation.Text;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.Proxies;

/// <summary>
/// The check of a service has a port of its sidecar. If it lost that for a moment, it could get the one that another
/// sidecar listens on.
/// </summary>
public sealed class ExposedCheckLoopTests
{
    private const string Check = "service:web";

    private readonly RegistrarWorld _world = new();

    [Fact]
    public void Check_keeps_its_port_while_a_reload_has_removed_it()
    {
        var loop = Expose();
        using var reload = _world.Local.Pause();
        _world.Local.Change(static view => view.WithoutCheck(Check));

        loop.Update();

        Assert.Equal([Check], _world.Local.View.Exposed.Keys);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Exposed_check_keeps_its_port_while_the_central_config_is_pending(bool isUnknown)
    {
        var loop = Expose();
        var sidecar = _world.Local.View.Services["web-sidecar-proxy"];
        var plain = sidecar.Service with { Proxy = sidecar.Service.Proxy with { Expose = new() } };
        _world.Local.Change(view => view.With(sidecar with { Service = plain, AwaitsCentralConfig = isUnknown }));

        loop.Update();

        Assert.Equal(isUnknown, _world.Local.View.Exposed.ContainsKey(Check));
    }

    private ExposedCheckLoop Expose()
    {
        _world.Live(
            static _ => Task.CompletedTask,
            new ServiceDefinition
            {
                Name = "web",
                Port = 80,
                Check = new CheckType { Http = "http://127.0.0.1/health", Interval = GoDuration.FromSeconds(10) },
                Connect = new() { SidecarService = new() { Proxy = new() { Expose = new() { Checks = true } } } },
            }
        );
        var loop = new ExposedCheckLoop(_world.Local, (21500, 21501), TimeProvider.System);
        loop.Update();
        return loop;
    }
}
