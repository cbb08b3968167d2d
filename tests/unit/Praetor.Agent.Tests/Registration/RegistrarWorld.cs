using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Checks;
using Praetor.Agent.Local;
using Praetor.Agent.Persistence;
using Praetor.Agent.Registration;
using Praetor.Agent.Tests.Checks;
using Praetor.Foundation.Storage;
using Praetor.Model.Checks;
using Praetor.Model.Services;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Simulation;

namespace Praetor.Agent.Tests.Registration;

/// <summary>A registrar on a disk, in a simulated world: one life of an agent.</summary>
internal sealed class RegistrarWorld
{
    private static readonly CheckSettings Settings = new()
    {
        UpdateInterval = TimeSpan.Zero,
        OutputMax = 4096,
        DiscardOutput = false,
        RemovalMin = TimeSpan.FromMinutes(1),
        ReapInterval = TimeSpan.FromSeconds(30),
    };

    private readonly SimWorld _world = new(seed: 5);

    public RegistrarWorld(IDisk? disk = null, bool allowScripts = false, string nodeName = "n", string bootId = "first")
    {
        Tcp = new ScriptedProbe(_world);
        Runner = new CheckRunner(
            Local,
            [Tcp, new ScriptedProbe(_world) { Kind = CheckKind.Http }],
            Settings,
            _world,
            new Random(5),
            NullLogger<CheckRunner>.Instance
        );
        Registrar = new Registrar(
            Local,
            Runner,
            disk is null ? null : new DefinitionFiles(disk, NullLogger<DefinitionFiles>.Instance),
            new RegistrationSettings
            {
                NodeName = nodeName,
                BootId = bootId,
                AllowRemoteScripts = allowScripts,
                AllowLocalScripts = allowScripts,
                SidecarPortMin = 21000,
                SidecarPortMax = 21001,
            },
            _ => new ValueTask(WaitAsync(CatalogTakes)),
            _world,
            Log.CreateLogger<Registrar>()
        );
    }

    public TimeProvider Time => _world;

    public ScriptedProbe Tcp { get; }

    public LogRecorder Log { get; } = new();

    public LocalState Local { get; } = new();

    public CheckRunner Runner { get; }

    public Registrar Registrar { get; }

    /// <summary>How long a change waits for the catalog.</summary>
    public TimeSpan CatalogTakes { get; set; }

    public Task ReapAsync(CancellationToken stopping) =>
        new ServiceReaper(Local, Registrar, Runner, Settings, _world, NullLogger<ServiceReaper>.Instance).RunAsync(
            stopping
        );

    /// <summary>Starts the agent with what files define, and lives the scenario.</summary>
    public void Live(Func<Registrar, Task> scenario, params ServiceDefinition[] defined) =>
        _world.Run(
            async () =>
            {
                using var stopping = new CancellationTokenSource();
                Xunit.Assert.Null(await Registrar.LoadAsync(new FileDefinitions(defined, [])));
                var loop = Registrar.RunAsync(stopping.Token);
                await scenario(Registrar);
                stopping.Cancel();
                await Xunit.Assert.ThrowsAnyAsync<OperationCanceledException>(() => loop);
            },
            TimeSpan.FromHours(1)
        );

    public Task WaitAsync(TimeSpan time) => Task.Delay(time, _world);
}
