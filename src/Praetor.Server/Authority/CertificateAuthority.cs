using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Links;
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
    private readonly PrimaryAuthority _primary;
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
        _primary = new PrimaryAuthority(_store, seams);
        _secondary = new SecondaryAuthority(_store, primaryDatacenter, settings, seams);
        _changes = new(_store, _primary, _secondary, settings, seams, seams.Loggers.CreateLogger<AuthorityChanges>());
    }

    public void AddTo(MethodTable methods, BlockingQuery queries)
    {
        var table = new AuthorityMethodTable(methods, _settings);
        new AuthorityHandlers(queries, _state, _changes).AddTo(table);
        new SigningHandlers(_store, _primary, _settings, _seams).AddTo(table);
    }

    public void AddTo(LeaderTasks tasks, Jitter jitter)
    {
        var logger = _seams.Loggers.CreateLogger<AuthorityDuty>();
        new AuthorityDuty(_changes, _secondary, _state, _settings, jitter, _seams.Time, logger).AddTo(tasks);
    }
}
