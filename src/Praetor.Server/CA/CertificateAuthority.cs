using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Server.CA.Vault;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.ServerCalls;
using Praetor.State;

namespace Praetor.Server.CA;

/// <summary>
/// Builds the components of the mesh's certificate authority (CA) for its RPC methods and its leader task. See
/// docs/internals/ca.md.
/// </summary>
internal sealed class CertificateAuthority
{
    private readonly StateStore _state;
    private readonly ServerSettings _settings;
    private readonly ServerSeams _seams;
    private readonly CAStore _store;
    private readonly CAProviders _providers;
    private readonly SecondaryCA _secondary;
    private readonly CAChanges _changes;

    public CertificateAuthority(
        StateStore state,
        Proposals proposals,
        IServerLink primaryDatacenter,
        ServerSettings settings,
        ServerSeams seams
    )
    {
        (_state, _settings, _seams) = (state, settings, seams);
        _store = new CAStore(state, proposals, settings, seams.Time);
        _providers = new CAProviders(_store, settings, seams);
        _secondary = new SecondaryCA(_store, primaryDatacenter, settings, seams);
        _changes = new(
            _store,
            _providers,
            new PrimaryCA(_store, _providers, seams),
            _secondary,
            settings,
            seams,
            seams.Loggers.CreateLogger<CAChanges>()
        );
        Leaves = new LeafSigner(_store, _providers, _changes, settings, seams);
    }

    public LeafSigner Leaves { get; }

    public CAChanges Changes => _changes;

    public void Observe(Meter meter) => CAMetrics.Observe(meter, _store, _seams.Certificates, _seams.Time);

    public void AddTo(MethodTable methods, BlockingQuery queries)
    {
        var table = new CAMethodTable(methods, _settings);
        new CAHandlers(queries, _state, _changes).AddTo(table);
        new SigningHandlers(Leaves, _settings, _seams.Ids).AddTo(table);
    }

    public void AddTo(LeaderTasks tasks, Jitter jitter)
    {
        var logger = _seams.Loggers.CreateLogger<CALeaderTask>();
        new CALeaderTask(_changes, _secondary, _store, _settings, jitter, _seams.Time, logger).AddTo(tasks);
        if (_settings.CA is not null)
        {
            var token = new VaultTokenDuty(
                _store,
                _providers,
                _seams.Time,
                _seams.Loggers.CreateLogger<VaultTokenDuty>()
            );
            tasks.Add("ca-vault-token", token.RunAsync);
        }
    }
}
