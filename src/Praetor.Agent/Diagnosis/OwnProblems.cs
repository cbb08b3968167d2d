using Praetor.Acl.Authorizer;
using Praetor.Agent.Local;
using Praetor.Model.Diagnosis;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Diagnosis;

/// <summary>Finds the problems that only this agent can see. Thread-safe.</summary>
internal static class OwnProblems
{
    // Without a leader the call would wait for seven seconds.
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(3);

    public static async Task<List<AgentProblem>> CollectAsync(LocalAgent agent, CancellationToken cancellationToken)
    {
        AgentProblem?[] general =
        [
            await CheckDnsAsync(agent, cancellationToken),
            agent.SyncRejection is { } rejection ? Rejected("", rejection) : null,
        ];
        return
        [
            .. general
                .OfType<AgentProblem>()
                .Concat(RejectedIn(agent.Local.View))
                .Take(ProblemReport.ProblemsMax)
                .Select(it => it with { Node = agent.Config.Node.Name }),
        ];
    }

    /// <summary>
    /// Whether the agent may not write its own node. Such an agent cannot send its problems to the leader either, so
    /// this problem is part of <see cref="OwnReport"/>. False if no server can resolve the token at the moment.
    /// </summary>
    public static async Task<bool> LacksAgentTokenAsync(LocalAgent agent, CancellationToken cancellationToken)
    {
        var resolved = await CallDeadline.RunAsync(
            ended => agent.TokenResolver.ResolveAsync(agent.OwnToken, ended),
            ResponseTimeMax,
            agent.Time,
            cancellationToken
        );
        return resolved.TryGet(out var permissions, out var error)
            ? permissions.Require(AclResource.Node, AclAccess.Write, agent.Config.Node.Name) is not null
            : error.IsAclNotFound;
    }

    /// <summary>One problem for each service. The catalog keeps the old status of a check that it rejects.</summary>
    internal static IEnumerable<AgentProblem> RejectedIn(LocalView view)
    {
        var services =
            from entry in view.LiveServices
            where entry.Rejection.Length > 0
            select Rejected(GetServiceName(entry), entry.Rejection);
        var checks =
            from entry in view.LiveChecks
            where entry.Rejection.Length > 0
            let name = view.Service(entry.Check.ServiceID) is { } owner
                ? GetServiceName(owner)
                : entry.Check.ServiceName
            select Rejected(name, $"check {entry.Check.CheckID}: {entry.Rejection}");
        return services.Concat(checks).DistinctBy(static it => it.Service, StringComparer.Ordinal);
    }

    /// <summary>A sidecar counts as a part of its service.</summary>
    private static string GetServiceName(ServiceEntry entry) =>
        entry.Service.Proxy.DestinationServiceName is { Length: > 0 } name ? name : entry.Service.Service;

    private static AgentProblem Rejected(string service, string reason) =>
        new()
        {
            Kind = AgentProblem.Rejected,
            Service = service,
            Reason = string.Concat(reason.EnumerateRunes().Take(AgentProblem.ReasonLengthMax)),
        };

    /// <summary>Null also if no server responds, which other findings report.</summary>
    private static async ValueTask<AgentProblem?> CheckDnsAsync(LocalAgent agent, CancellationToken cancellationToken)
    {
        var (acl, token) = (agent.TokenResolver.Settings, agent.TokenStore.DnsToken);
        if (!acl.Enabled || agent.Config.Addresses.Dns.Count == 0 || (token.Length == 0 && acl.AllowsByDefault))
        {
            return null;
        }

        var result = await CallDeadline.RunAsync(
            ended => MissingPermissionAsync(agent, token, ended),
            ResponseTimeMax,
            agent.Time,
            cancellationToken
        );
        if (!result.TryGet(out var missing, out var error))
        {
            return error.IsAclNotFound ? new AgentProblem { Kind = AgentProblem.DnsTokenUnknown } : null;
        }

        var kind = token.Length == 0 ? AgentProblem.DnsTokenMissing : AgentProblem.DnsTokenDenied;
        return missing.Length == 0 ? null : new AgentProblem { Kind = kind, Reason = missing };
    }

    /// <summary>The leader is asked if possible, because the agent's cache keeps a deleted token for a while.</summary>
    private static async ValueTask<RpcResult<string>> MissingPermissionAsync(
        LocalAgent agent,
        string token,
        CancellationToken cancellationToken
    )
    {
        if (!agent.Pools.HasConsulServer)
        {
            var request = new DCSpecificRequest { Datacenter = agent.Config.Node.Datacenter, Token = token };
            return await agent.Server.CallAsync(FindingMethods.CheckDnsToken, request, cancellationToken);
        }

        var resolved = await agent.TokenResolver.ResolveAsync(token, cancellationToken);
        return resolved.TryGet(out var permissions, out var error)
            ? RpcResult.Success(permissions.MissingForDns())
            : error;
    }
}
