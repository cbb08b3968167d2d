using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.Server.Requests;
using Praetor.Server.Sessions;
using Praetor.State;

namespace Praetor.Server.Catalog;

/// <summary>
/// Reconciles the catalog with the gossip members and their status. It compares members with nodes, and writes the
/// differences. It compares each member that has changed, and all members after a restore and once a minute, in case
/// a client has changed the catalog. A failed write is retried later, and does not affect other members.
/// </summary>
internal sealed partial class MemberReconciler(
    GossipPool lan,
    ServerDirectory servers,
    StateStore store,
    Proposals proposals,
    ServerSettings settings,
    LeaderMetrics metrics,
    ILogger<MemberReconciler> logger
)
{
    /// <summary>Consul reconciles all members at the same interval.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(60);

    /// <summary>
    /// How long a server that has just started keeps nodes that gossip does not know. The server may become the leader
    /// before it has rejoined the pool. Removing the node of a running agent would delete its services, sessions and
    /// locks.
    /// </summary>
    private static readonly TimeSpan RejoinMax = TimeSpan.FromSeconds(30);

    private readonly RetryTimes _retries = new();

    private ImmutableArray<SerfMember> _reconciled = [];
    private TimeSpan _next;
    private StateVersion _comparedAt;

    public void AddTo(LeaderTasks tasks) => tasks.AddRounds(term => RoundAsync(tasks.Now, term), reset: Reset);

    /// <summary>
    /// Called when the leadership ends, so that the first round of the next term compares everything.
    /// </summary>
    private void Reset()
    {
        (_reconciled, _next) = ([], TimeSpan.Zero);
        _retries.Clear();
    }

    /// <summary>Reconciles the members that are due.</summary>
    /// <param name="now">The time since this server started.</param>
    /// <param name="cancellationToken">Cancelled when the term ends.</param>
    private async ValueTask RoundAsync(TimeSpan now, CancellationToken cancellationToken)
    {
        var members = lan.View.Members;
        var isDue = now >= _next;
        var (before, version) = (_comparedAt, store.View().Version);
        _comparedAt = version;
        if (!isDue && members == _reconciled && version.Epoch == before.Epoch)
        {
            // Clients find servers through the catalog, so the leader repairs its own registration within one round.
            var names = version == before ? _retries.Due(now) : [lan.Name, .. _retries.Due(now)];
            foreach (var name in names)
            {
                await ReconcileAsync(name, lan.View.Find(name), now, cancellationToken);
            }

            return;
        }

        using var whole = metrics.Reconciliation();
        foreach (var member in isDue || version.Epoch != before.Epoch ? members : ListChanged(members, now))
        {
            await ReconcileAsync(member.Name, member, now, cancellationToken);
        }

        foreach (var name in Reaped(members))
        {
            await ReconcileAsync(name, null, now, cancellationToken);
        }

        foreach (var name in isDue && now >= RejoinMax ? Unknown(members) : [])
        {
            await ReconcileUnknownAsync(name, now, cancellationToken);
        }

        _reconciled = members;
        _next = isDue ? now + Interval : _next;
    }

    /// <param name="name">The member's name.</param>
    /// <param name="member">The member; null if gossip no longer knows it.</param>
    /// <param name="now">The time.</param>
    /// <param name="cancellationToken">Cancelled when the term ends.</param>
    private async ValueTask ReconcileAsync(
        string name,
        SerfMember? member,
        TimeSpan now,
        CancellationToken cancellationToken
    )
    {
        if (_retries.IsWaiting(name, now))
        {
            return;
        }

        using var one = metrics.MemberReconciliation();
        var error = await UpdateCatalogAsync(name, member, cancellationToken);
        if (error is null)
        {
            _retries.Remove(name);
        }
        else
        {
            LogNotReconciled(logger, name, error.Text, _retries.Failed(name, now));
        }
    }

    /// <summary>
    /// A leader that has just started knows no failed member. It only marks such a node as critical while a lock holder may
    /// rely on the TTL of its session. After an error, the next full comparison tries again.
    /// </summary>
    private async ValueTask ReconcileUnknownAsync(string name, TimeSpan now, CancellationToken cancellationToken)
    {
        if (!store.View().HasTtlOnlySession(name))
        {
            await ReconcileAsync(name, null, now, cancellationToken);
        }
        else if (
            await RegisterAsync(
                MemberRegistration.Lost(store.View(), name, settings.Datacenter),
                LogFailed,
                cancellationToken
            ) is
            { } error
        )
        {
            LogNotReconciled(logger, name, error.Text, Interval);
        }
    }

    private async ValueTask<RpcError?> UpdateCatalogAsync(
        string name,
        SerfMember? member,
        CancellationToken cancellationToken
    )
    {
        if (ExternalNode(name, member) is { } external)
        {
            return ValidateTakeover(external, member);
        }

        if (member is null)
        {
            return await DeregisterAsync(name, "reaped", cancellationToken);
        }

        if (ServerMember.From(name, member.Address, member.Tags) is { } server && servers.IsInOtherCluster(server))
        {
            return await WriteWithoutServiceAsync(member, cancellationToken);
        }

        if (MemberRegistration.IsAgentInDatacenter(member, settings.Datacenter))
        {
            return await WriteAsync(member, cancellationToken);
        }

        return null;
    }

    /// <summary>
    /// Registers a server of another cluster as if it were a client agent. As in Consul, every member has a node. But
    /// applications and dataplanes find servers through the service <c>consul</c>, and must not reach another cluster.
    /// </summary>
    private async ValueTask<RpcError?> WriteWithoutServiceAsync(SerfMember server, CancellationToken cancellationToken)
    {
        var removal = new DeregisterRequest
        {
            Datacenter = settings.Datacenter,
            Node = server.Name,
            ServiceID = MemberRegistration.ServiceName,
        };
        if (
            store.View().FindService(removal.Node, removal.ServiceID, peer: "") is not null
            && await ProposeAsync(MessageType.Deregister, removal, cancellationToken) is { } error
        )
        {
            return error;
        }

        var tags = new Dictionary<string, string>(server.Tags, StringComparer.Ordinal)
        {
            ["role"] = MemberRoles.Client,
        };
        return await WriteAsync(server with { Tags = tags }, cancellationToken);
    }

    /// <summary>
    /// Returns a conflicting node that gossip may not change, or null. Gossip carries no token. With ACLs, it therefore
    /// changes only nodes that it has registered itself, or that an agent with <c>node:write</c> has registered under
    /// the member's ID.
    /// </summary>
    private Node? ExternalNode(string name, SerfMember? member) =>
        settings.Acl.Enabled && name != settings.NodeName
            ? MemberRegistration.ExternalNode(store.View(), name, member)
            : null;

    private RpcError? ValidateTakeover(Node external, SerfMember? member) =>
        member?.Status == MemberStatus.Alive && MemberRegistration.IsAgentInDatacenter(member, settings.Datacenter)
            ? RpcError.Invalid(
                $"node {GoQuote.Quote(external.Name)} was registered without an agent. To take the node over, "
                    + "the agent needs an ACL token with node:write for it"
            )
            : null;

    /// <summary>Updates the catalog for the member's status. Returns the error, or null.</summary>
    private ValueTask<RpcError?> WriteAsync(SerfMember member, CancellationToken cancellationToken) =>
        member.Status switch
        {
            MemberStatus.Alive => WriteAliveAsync(member, cancellationToken),
            MemberStatus.Failed when member.Name != settings.NodeName => RegisterAsync(
                UnlessNamesakeLives(MemberRegistration.Failed(store.View(), member, settings.Datacenter), member.Name),
                LogFailed,
                cancellationToken
            ),
            MemberStatus.Left => DeregisterAsync(member.Name, "left", cancellationToken),
            _ => ValueTask.FromResult<RpcError?>(null),
        };

    private async ValueTask<RpcError?> WriteAliveAsync(SerfMember member, CancellationToken cancellationToken) =>
        await RegisterAsync(
            UnlessNamesakeLives(MemberRegistration.Replaced(store.View(), member, settings.Datacenter), member.Name),
            LogReplaced,
            cancellationToken
        )
        ?? await RegisterAsync(
            MemberRegistration.Alive(store.View(), member, settings.Datacenter),
            LogAlive,
            cancellationToken
        );

    private async ValueTask<RpcError?> RegisterAsync(
        RegisterRequest? wanted,
        Action<ILogger, string> log,
        CancellationToken cancellationToken
    )
    {
        if (wanted is null)
        {
            return null;
        }

        if (!CatalogRules.Apply(wanted).TryGet(out var request, out var rejection))
        {
            return rejection;
        }

        log(logger, wanted.Node);
        return await ProposeAsync(MessageType.Register, request, cancellationToken);
    }

    private async ValueTask<RpcError?> DeregisterAsync(
        string member,
        string reason,
        CancellationToken cancellationToken
    )
    {
        // The leader never deregisters its own node, because it remains the leader until another server takes over.
        if (
            member == settings.NodeName
            || UnlessNamesakeLives(MemberRegistration.Gone(store.View(), member, settings.Datacenter), member)
                is not { } request
        )
        {
            return null;
        }

        LogDeregisters(logger, member, reason);
        return await ProposeAsync(MessageType.Deregister, request, cancellationToken);
    }

    /// <summary>
    /// Drops the request if an alive member has the same name in a different case. Both members map to one catalog
    /// node, which the alive member must not lose.
    /// </summary>
    private T? UnlessNamesakeLives<T>(T? request, string name)
        where T : class =>
        request is not null
        && lan.View.Members.Any(it =>
            it.Status == MemberStatus.Alive && it.Name != name && NameCase.Same(it.Name, name)
        )
            ? null
            : request;

    private async ValueTask<RpcError?> ProposeAsync<TCommand>(
        MessageType type,
        TCommand command,
        CancellationToken cancellationToken
    )
        where TCommand : IWireRecord<TCommand> =>
        (await proposals.ProposeWithoutQuotaAsync(type, command, cancellationToken)).Error;

    /// <summary>
    /// Also lists the members whose retry is due, and those whose registration depends on other members: the servers,
    /// and members that are not alive and may have had a living namesake.
    /// </summary>
    private ImmutableArray<SerfMember> ListChanged(ImmutableArray<SerfMember> members, TimeSpan now)
    {
        var (known, due) = (_reconciled.ToHashSet(), _retries.Due(now).ToHashSet(StringComparer.Ordinal));
        return members.RemoveAll(it =>
            it.Status == MemberStatus.Alive
            && known.Contains(it)
            && !due.Contains(it.Name)
            && it.Tags.GetValueOrDefault("role") != MemberRoles.Server
        );
    }

    /// <summary>Members that gossip has forgotten since the last comparison.</summary>
    private IEnumerable<string> Reaped(ImmutableArray<SerfMember> members)
    {
        var names = Names(members);
        return _reconciled
            .Where(it => MemberRegistration.IsAgentInDatacenter(it, settings.Datacenter) && !names.Contains(it.Name))
            .Select(static it => it.Name);
    }

    /// <summary>Returns the nodes that have a <c>serfHealth</c> check but are no longer known to gossip.</summary>
    private IEnumerable<string> Unknown(ImmutableArray<SerfMember> members)
    {
        var (names, state) = (Names(members), store.View());
        return from node in state.Nodes(null, peer: "").Value
            where !names.Contains(node.Name)
            let check = state.FindCheck(node.Name, MemberRegistration.SerfHealth, peer: "")
            where check?.CheckID == MemberRegistration.SerfHealth
            select check.Node;
    }

    private static HashSet<string> Names(ImmutableArray<SerfMember> members) =>
        new(members.Select(static member => member.Name), NameCase.Comparer);

    [LoggerMessage(LogLevel.Information, "member joined, marking health alive: member={Member}")]
    private static partial void LogAlive(ILogger logger, string member);

    [LoggerMessage(LogLevel.Information, "member failed, marking health critical: member={Member}")]
    private static partial void LogFailed(ILogger logger, string member);

    [LoggerMessage(LogLevel.Information, "deregistering member: member={Member} reason={Reason}")]
    private static partial void LogDeregisters(ILogger logger, string member, string reason);

    [LoggerMessage(
        LogLevel.Warning,
        "failed to reconcile member, will retry: member={Member} error={Error} retry_after={Delay}. "
            + "Until then the catalog does not show this agent's state. If the error names another node, "
            + "stop that node's agent or remove the node with PUT /v1/catalog/deregister"
    )]
    private static partial void LogNotReconciled(ILogger logger, string member, string error, TimeSpan delay);

    [LoggerMessage(
        LogLevel.Information,
        "member has a new node ID, marking the node it replaces critical: member={Member}"
    )]
    private static partial void LogReplaced(ILogger logger, string member);
}
