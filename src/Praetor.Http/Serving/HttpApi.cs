using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Http.Acl;
using Praetor.Http.Agent;
using Praetor.Http.AgentCommands;
using Praetor.Http.Catalog;
using Praetor.Http.ChangeStreams;
using Praetor.Http.ConfigEntries;
using Praetor.Http.Coordinates;
using Praetor.Http.Diagnosis;
using Praetor.Http.Drains;
using Praetor.Http.Events;
using Praetor.Http.Intentions;
using Praetor.Http.Journal;
using Praetor.Http.Kv;
using Praetor.Http.Mesh;
using Praetor.Http.Operations;
using Praetor.Http.Peerings;
using Praetor.Http.PreparedQueries;
using Praetor.Http.Profiles;
using Praetor.Http.Readers;
using Praetor.Http.Requests;
using Praetor.Http.Rotation;
using Praetor.Http.Routing;
using Praetor.Http.Sessions;
using Praetor.Http.Settings;
using Praetor.Http.Snapshots;
using Praetor.Http.Transactions;
using Praetor.Http.WebUi;

namespace Praetor.Http.Serving;

/// <summary>The whole HTTP API on its listeners. Every group of endpoints is named here, and nowhere else.</summary>
public static class HttpApi
{
    /// <summary>Makes the server; nothing listens until it is started.</summary>
    /// <param name="addresses">Where to listen.</param>
    /// <param name="settings">How it behaves.</param>
    /// <param name="agent">Who the endpoints talk to.</param>
    /// <param name="loggers">Where it logs.</param>
    public static HttpServer Create(
        IReadOnlyList<EndPoint> addresses,
        ApiSettings settings,
        ApiAgent agent,
        ILoggerFactory loggers
    ) =>
        new(
            addresses,
            new RouteTable(BuildRoutes(settings, agent)),
            settings with
            {
                NodeName = agent.NodeName,
                AgentTokens = agent.Tokens.AgentTokens,
                Meters = agent.Agent.Telemetry,
            },
            loggers
        );

    /// <summary>Every route of the API.</summary>
    internal static IEnumerable<Route> BuildRoutes(ApiSettings settings, ApiAgent agent)
    {
        var readers = new ReaderEndpoints(agent);
        IEnumerable<IEnumerable<Route>> groups =
        [
            new KvEndpoints(settings, agent).Routes,
            new ChangeStreamEndpoints(agent).Routes,
            new SessionEndpoints(settings, agent).Routes,
            new StatusEndpoints(agent).Routes,
            new ClusterStatusEndpoints(agent).Routes,
            new FindingEndpoints(agent).Routes,
            new TxnEndpoints(settings, agent).Routes,
            new PreparedQueryEndpoints(settings, agent).Routes,
            new CatalogReadEndpoints(agent).Routes,
            new CatalogWriteEndpoints(settings, agent).Routes,
            new HealthEndpoints(agent).Routes,
            new CoordinateEndpoints(settings, agent).Routes,
            new AgentServiceEndpoints(settings, agent).Routes,
            new AgentCheckEndpoints(settings, agent).Routes,
            new AgentHealthEndpoints(agent).Routes,
            new AgentSelfEndpoints(agent).Routes,
            new AgentTokenEndpoints(settings, agent).Routes,
            new AgentMonitorEndpoints(agent).Routes,
            new AgentMetricsEndpoints(agent).Routes,
            new LoadEndpoints(agent).Routes,
            new AgentMembershipEndpoints(agent).Routes,
            new EventEndpoints(settings, agent).Routes,
            new KeyringEndpoints(settings, agent).Routes,
            new RaftEndpoints(agent).Routes,
            new StateHashEndpoints(agent).Routes,
            new ClusterVersionEndpoints(agent).Routes,
            new DowngradeEndpoints(agent).Routes,
            new JournalEndpoints(agent).Routes,
            new SettingsEndpoints(agent).Routes,
            new RotationEndpoints(agent).Routes,
            new AutopilotEndpoints(settings, agent).Routes,
            new SummaryEndpoints(agent).Routes,
            new AgentCommandEndpoints(settings, agent).Routes,
            new DrainEndpoints(agent).Routes,
            new UsageEndpoints(agent).Routes,
            new SnapshotEndpoints(agent).Routes,
            new ProfileEndpoints(agent).Routes,
            new GossipEndpoints(agent).Routes,
            new UiCatalogEndpoints(agent).Routes,
            AclRoutes(settings, agent).SelectMany(static it => it).Select(it => AclRoute.RequireAcls(agent, it)),
            .. MeshRoutes(settings, agent),
            readers.Routes,
        ];
        return groups.SelectMany(static group => group).Select(readers.Recording);
    }

    private static IEnumerable<IEnumerable<Route>> AclRoutes(ApiSettings settings, ApiAgent agent) =>
        [
            new TokenEndpoints(settings, agent).Routes,
            new PolicyEndpoints(settings, agent).Routes,
            new RoleEndpoints(settings, agent).Routes,
            new AuthMethodEndpoints(settings, agent).Routes,
            new BindingRuleEndpoints(settings, agent).Routes,
            new LoginEndpoints(settings, agent).Routes,
            new TemplateEndpoints(settings, agent).Routes,
            new AuthorizationEndpoints(agent).Routes,
            new ReplicationEndpoints(agent).Routes,
        ];

    private static IEnumerable<IEnumerable<Route>> MeshRoutes(ApiSettings settings, ApiAgent agent) =>
        [
            new ConfigEntryEndpoints(settings, agent).Routes,
            new ExportedServicesEndpoints(agent).Routes,
            new ImportedServicesEndpoints(agent).Routes,
            new PeeringEndpoints(agent).Routes,
            new IntentionEndpoints(settings, agent).Routes,
            new AuthorizeEndpoint(settings, agent).Routes,
            new ProxyEndpoints(agent).Routes,
            new MeshOverviewEndpoints(agent).Routes,
            new DiscoveryChainEndpoints(settings, agent).Routes,
            new FederationEndpoints(agent).Routes,
            new CARootEndpoints(agent).Routes,
            new CAConfigurationEndpoints(settings, agent).Routes,
            new LeafEndpoints(agent).Routes,
            new TopologyEndpoints(agent).Routes,
            new MetricsProxyEndpoints(settings, agent).Routes,
        ];
}
