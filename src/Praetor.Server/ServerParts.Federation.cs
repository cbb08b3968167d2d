using Praetor.Server.Acl.Resolution;
using Praetor.Server.Federation;
using Praetor.Server.Leadership;
using Praetor.Server.Requests;

namespace Praetor.Server;

// Federation states, and the gateways that they name.
internal sealed partial class ServerParts
{
    public GatewayLocator Gateways { get; }

    private GatewayLocator CreateGatewayLocator() =>
        new(() => GatewayLocator.StatesIn(_store.View(), _settings.Datacenter), _settings, NewRandom());

    private void AddFederationMethods(MethodTable methods) =>
        new FederationHandlers(_queries, CreateFederationLog(), _settings, _seams.Time).AddTo(methods);

    private void AddFederationTasks(LeaderTasks tasks)
    {
        var (log, primary, tokens, time) = (
            CreateFederationLog(),
            new PrimaryLink(_forwarding, _settings),
            _seams.AgentTokens,
            _seams.Time
        );
        new FederationWriter(_store, log, primary, _settings, tokens, time, Logger<FederationWriter>()).AddTo(tasks);
        new FederationPruning(_store, log, _directory, _settings, time, Logger<FederationPruning>()).AddTo(tasks);
        new FederationReplication(
            _store,
            log,
            primary,
            Gateways,
            _settings,
            tokens,
            time,
            Logger<FederationReplication>()
        ).AddTo(tasks, Metrics.FederationReplication, _jitter);
    }

    private FederationLog CreateFederationLog() => new(_proposals, _directory, _settings);
}
