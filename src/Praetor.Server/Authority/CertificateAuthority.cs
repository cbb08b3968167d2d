using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Links;
using Praetor.Server.Authority.Vault;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Authority;

/// <summary>Builds the parts of the mesh's certificate authority, for its methods and its leader task: docs/internals/authority.md.</summary>
internal sealed class CertificateAuthority
{
    private readonly StateStore _state;
    private readonly ServerSettings _settings;
    private readonly ServerSeams _seams;
    private readonly AuthorityStore _store;
    private readonly AuthorityProviders _providers;
    private readonly SecondaryAuthority _secondary;
    private readonly AuthorityChanges _changes;

    public CertificateAuthority(
        StateStore state,
        Proposals proposals,
        IServerLink primaryDatacenter,
        ServerSettings settings,
        ServerSeams seams
    )
    {
        (_state, _settings, _seams) = (state, settings, seams);
        _store = new AuthorityStore(state, proposals, settings, seams.Time);
        _providers = new AuthorityProviders(_store, settings, seams);
        _secondary = new SecondaryAuthority(_store, primaryDatacenter, settings, seams);
        _changes = new(
            _store,
            _providers,
            new PrimaryAuthority(_store, _providers, seams),
            _secondary,
            settings,
            seams,
            seams.Loggers.CreateLogger<AuthorityChanges>()
        );
        Leaves = new LeafSigner(_store, _providers, _changes, settings, seams);
    }

    public LeafSigner Leaves { get; }

    public void Observe(Meter meter) => AuthorityMetrics.Observe(meter, _store, _seams.Certificates, _seams.Time);

    public void AddTo(MethodTable methods, BlockingQuery queries)
    {
        var table = new AuthorityMethodTable(methods, _settings);
        new AuthorityHandlers(queries, _state, _changes).AddTo(table);
        new SigningHandlers(Leaves, _settings, _seams.Ids).AddTo(table);
    }

    public void AddTo(LeaderTasks tasks, Jitter jitter)
    {
        var logger = _seams.Loggers.CreateLogger<AuthorityDuty>();
        new AuthorityDuty(_changes, _secondary, _store, _settings, jitter, _seams.Time, logger).AddTo(tasks);
        if (_settings.Authority is not null)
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
