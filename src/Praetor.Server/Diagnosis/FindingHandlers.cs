using Praetor.Acl.Authorizer;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Findings;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Diagnosis;
using Praetor.Model.Journal;
using Praetor.Model.Machines;
using Praetor.Model.Operations;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.Server.Catalog;
using Praetor.Server.Commands;
using Praetor.Server.Journal;
using Praetor.Server.Mesh;
using Praetor.Server.RaftPeers;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Diagnosis;

/// <summary>
/// Computes the findings of a datacenter from the catalog, the journal, and the reports of proxies and agents. Each
/// source is filtered by the caller's permissions before a finding is made of it.
/// </summary>
internal sealed class FindingHandlers(
    StateStore store,
    JournalRecorder journal,
    ProxyReportHandlers proxies,
    ProblemReportHandlers problems,
    ReplicationFindings replication,
    RaftNode raft,
    ServerDirectory servers,
    LostDisk lostDisk,
    Proposals proposals,
    Func<ConfigEntry, string?> validateRendering,
    ServerSettings settings,
    TimeProvider time
)
{
    // The limit for each source of findings. Further findings appear once the listed problems are fixed.
    private const int FindingsMax = 100;

    // The grace period for a new check, which is critical until its application has started.
    private static readonly TimeSpan StartMax = TimeSpan.FromMinutes(1);

    public void AddTo(MethodTable table)
    {
        table.Add(
            FindingMethods.List,
            ServedBy.Leader,
            (_, caller, _) => ValueTask.FromResult(List(caller.Permissions))
        );
        table.Add(FindingMethods.Dismiss, ServedBy.Leader, DismissAsync);
    }

    private RpcResult<FindingsReply> List(Authorizer permissions)
    {
        var (view, events) = (store.View(), CatalogEvents());
        var catalog = SummaryHandler.Read(view, watch: null, permissions).Catalog;
        var starting = new Lazy<HashSet<string>>(() => StartingServices(view, events));
        var registered = proxies
            .ProxiesFor(permissions)
            .Where(it => MatchesCatalog(it, view.FindService(it.Node, it.ID, peer: "")))
            .ToList();
        var traffic = proxies.TrafficFor(permissions);
        var now = time.GetUtcNow();
        var isOperator = permissions.Allows(AclResource.Operator, AclAccess.Read, "");
        var isOfCA = problems.For(permissions).ToLookup(static it => it.Kind == AgentProblem.NotSigned);

        // The CA's errors can contain parts of its configuration, such as the address of Vault.
        var notSigned = isOperator ? isOfCA[true].ToList() : [];
        List<Finding> findings =
        [
            .. isOperator && lostDisk.IsLost ? [lostDisk.Finding] : Array.Empty<Finding>(),
            .. isOperator ? Worst(OtherClusters.Find(servers)) : [],
            .. CatalogFindings.Examine(catalog, service => starting.Value.Contains(service)),
            .. Worst(RouteFindings.List(ListRoutes(view).Where(it => permissions.CanRead(it)))),
            .. Worst(
                EntryFindings.List(
                    view.ConfigEntries(null).Value.Where(it => permissions.CanRead(it)),
                    validateRendering
                )
            ),
            .. Worst(MeshFindings.CheckProxies(registered, now)),
            .. Worst(CallFindings.CheckCalls(traffic).Concat(CallFindings.CheckUnroutedCalls(traffic, now))),
            .. CallFindings.CheckIdleMesh(registered, traffic, now),
            .. SigningFindings.Examine(view.CAConfiguration?.Provider ?? "", notSigned, registered, now),
            .. Worst(LossesFor(permissions, view, events)),
            .. Worst(FlappingChecks.In(events, now, it => FindReadableCheck(it, view, permissions))),
            .. isOperator ? VoterZones.Examine(ListVoterLocalities(view)) : [],
            .. replication.List(permissions),
            .. ProxyVersionFindings.Examine(registered),
        ];
        return new FindingsReply
        {
            Findings = [.. findings, .. CallFindings.FindInvisibleErrors(findings, traffic)],
            Problems = [.. isOfCA[false]],
        };
    }

    private static IEnumerable<Finding> Worst(IEnumerable<Finding> findings) =>
        FindingKinds.Ranked(findings).Take(FindingsMax);

    /// <summary>
    /// An agent must not cause or hide the findings of other services. A stream that has not read its registration yet
    /// reports neither a kind nor a service.
    /// </summary>
    internal static bool MatchesCatalog(ProxyStatus proxy, NodeService? registered) =>
        registered switch
        {
            null => false,
            _ when proxy is { Kind: "", Service: "" } => true,
            _ when proxy.Kind != registered.Kind => false,
            { Kind: ServiceKinds.ConnectProxy } => proxy.Service == registered.Proxy.DestinationServiceName,
            _ => proxy.Service == registered.Service,
        };

    private static HealthCheck? FindReadableCheck(JournalEvent change, StateView view, Authorizer permissions) =>
        permissions.CanReadNode(change.Node)
        && (change.Service.Length == 0 || permissions.CanReadService(change.Service))
            ? view.FindCheck(change.Node, change.Name.ToString(), peer: "")
            : null;

    private List<Locality?> ListVoterLocalities(StateView view)
    {
        var nodes = view.CheckServiceNodes(null, ServiceKey.Local(CatalogFindings.ServersService)).Value;
        return
        [
            .. raft
                .View.Configuration.Servers.Where(static it => it.Suffrage == Suffrage.Voter)
                .Select(voter => nodes.FirstOrDefault(it => it.Node?.ID == voter.Id.Value)?.Node?.Locality),
        ];
    }

    private static IEnumerable<ConfigEntry> ListRoutes(StateView view) =>
        view.ConfigEntries(null, ConfigEntryKinds.HttpRoute)
            .Value.Concat(view.ConfigEntries(null, ConfigEntryKinds.TcpRoute).Value);

    private List<JournalEvent> CatalogEvents() =>
        [.. journal.View.Queues[(int)EventGroup.Catalog].Events.OfType<JournalEvent>()];

    /// <summary>
    /// Returns the services whose failing checks are all newly registered and have not changed status yet.
    /// </summary>
    private HashSet<string> StartingServices(StateView view, List<JournalEvent> events)
    {
        var since = GoTime.From(time.GetUtcNow() - StartMax);
        var young = Enumerable
            .Reverse(events)
            .TakeWhile(it => it.Time >= since)
            .Where(static it => it.Kind == JournalKinds.Check)
            .DistinctBy(static it => (it.Node, it.Name))
            .Where(static it => it.Action == "created")
            .Select(static it => (it.Node, it.Name.ToString()))
            .ToHashSet();
        return view.FailingChecks()
            .GroupBy(static it => it.ServiceName, NameCase.Comparer)
            .Where(checks => checks.All(it => it.Type == "alias" || young.Contains((it.Node, it.CheckID))))
            .Select(static checks => checks.Key)
            .ToHashSet<string>(NameCase.Comparer);
    }

    private IEnumerable<Finding> LossesFor(Authorizer permissions, StateView view, List<JournalEvent> events)
    {
        var departures = LeftNodes.In(
            events,
            canRead: service => permissions.CanReadService(service),
            time.GetUtcNow(),
            isAdmitted: node => view.AclTokenByAccessor(MachineTokens.DeriveAgentAccessor(node)) is not null
        );
        var losses = LostServices
            .In(events, service => view.CheckServiceNodes(null, ServiceKey.Local(service)).Value.Count > 0)
            .Where(it => permissions.CanReadService(it.Service))
            .Concat(departures)
            .Where(it => permissions.CanReadNode(it.Node));

        // Lost servers need no node permission, because operator:read already reveals the names of all Raft peers.
        return permissions.Allows(AclResource.Operator, AclAccess.Read, "")
            ? losses.Concat(LostServers.In(events, ServersIn(view)))
            : losses;
    }

    private CurrentServers ServersIn(StateView view)
    {
        var servers = view.CheckServiceNodes(null, ServiceKey.Local(CatalogFindings.ServersService)).Value;
        var alive = servers
            .Where(static it =>
                it.Checks?.Any(static check =>
                    check is { CheckID: MemberRegistration.SerfHealth, Status: HealthStatus.Passing }
                ) == true
            )
            .Select(static it => it.Node?.ID)
            .ToList();
        var voters = raft.View.Configuration.Servers.Where(static it => it.Suffrage == Suffrage.Voter).ToList();
        return new CurrentServers(
            settings.Datacenter,
            [.. servers.Select(static it => it.Node?.Name ?? "")],
            voters.Count,
            voters.Count(it => alive.Contains(it.Id.Value))
        );
    }

    private async ValueTask<RpcResult<EmptyReply>> DismissAsync(
        DismissRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var isOwner =
            request.ID.Split('/', 2) is [FindingKinds.ServiceLost, var service]
            && caller.Permissions.Allows(AclResource.Service, AclAccess.Write, service);
        if (!isOwner && caller.Permissions.Require(AclResource.Operator, AclAccess.Write) is { } denial)
        {
            return denial;
        }

        // A finding that is already gone is no error, so that a client can repeat its request.
        var losses = LossesFor(caller.Permissions, store.View(), CatalogEvents());
        return losses.FirstOrDefault(it => it.ID == request.ID) is { } loss
            ? await proposals.ProposeAsync(
                MessageType.Journal,
                Losses.BuildDismissal(loss),
                caller.Author,
                cancellationToken
            )
            : EmptyReply.Empty;
    }
}
