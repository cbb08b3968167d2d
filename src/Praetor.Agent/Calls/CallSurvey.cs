using Praetor.Acl.Authorizer;
using Praetor.Agent.Diagnosis;
using Praetor.Mesh.Calls;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Intentions;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Calls;

/// <summary>
/// Explains one call through the mesh. It sends the queries that the proxies would send, and <see cref="CallSteps"/>
/// evaluates the replies. Every query uses the client's token, so the explanation reveals nothing that the client could
/// not read itself.
/// </summary>
/// <param name="agent">The destination's agents are assumed to share this agent's default intention policy.</param>
/// <param name="source">The calling service, with the datacenter and the token.</param>
/// <param name="permissions">The permissions of that token.</param>
/// <param name="aborted">The client has disconnected.</param>
public sealed class CallSurvey(
    LocalAgent agent,
    ServiceSpecificRequest source,
    Authorizer permissions,
    CancellationToken aborted
)
{
    // Each target costs up to three queries, and a chain may have thousands.
    private const int TargetsMax = 16;

    private readonly List<CallStep> _steps = [];
    private readonly List<(string Service, string Datacenter, CheckServiceNode Instance)> _involved = [];

    private DCSpecificRequest InDatacenter => new() { Datacenter = source.Datacenter, Token = source.Token };

    public async ValueTask<RpcResult<CallExplanation>> ExplainAsync(string destination)
    {
        if (!(await CallersAsync()).TryGet(out var callers, out var error))
        {
            return error;
        }

        if (!(await TargetsAsync(callers, destination)).TryGet(out var resolvers, out error))
        {
            return error;
        }

        _involved.AddRange(callers.Select(it => (source.ServiceName, source.Datacenter, KeepOnlyNames(it))));
        _steps.Add(await ExamineSourceAsync(callers, destination));
        _steps.Add(CallSteps.DescribeRoute(destination, resolvers.Take(TargetsMax).Select(static it => it[0])));
        var left = TargetsMax;
        foreach (var targets in resolvers)
        {
            await ExamineResolverAsync(targets.Take(left));
            left -= targets.Count;
        }

        if (left < 0)
        {
            _steps.Add(CallSteps.Unexamined(destination, $"only the route's first {TargetsMax} targets are examined"));
        }

        await ExamineProxiesAsync();
        HashSet<string> services =
        [
            destination,
            .. resolvers.SelectMany(static it => it).Select(static it => it.Service),
        ];
        await ExamineTrafficAsync(destination, services);
        _steps.AddRange(await FindCausesAsync(services));
        return new CallExplanation { Steps = [.. CallSteps.CausesFirst(_steps.Distinct())] };
    }

    private async ValueTask<CallStep> ExamineSourceAsync(List<CheckServiceNode> callers, string destination)
    {
        if (callers.Find(CallSteps.IsGateway)?.Service is not { } gateway)
        {
            return CallSteps.CheckCallers(source.ServiceName, callers, destination);
        }

        // The topology of the destination also lists the gateways that reach it through a router or a splitter.
        var request = source with
        {
            ServiceName = destination,
            ServiceKind = ServiceKinds.Typical,
        };
        var result = await agent.Server.CallAsync(TopologyMethods.ServiceTopology, request, aborted);
        return result.TryGet(out var reply, out var error)
            ? CallSteps.CheckGatewayRoute(
                source.ServiceName,
                isRouted: reply.ServiceTopology?.Downstreams?.Any(it => it.Service?.Service == gateway.Service) == true
            )
            : CallSteps.Unexamined(source.ServiceName, error.Text);
    }

    /// <summary>A call that works needs no cause, and the findings cost the leader more than all other steps.</summary>
    private async ValueTask<IEnumerable<CallStep>> FindCausesAsync(HashSet<string> targets)
    {
        if (_steps.TrueForAll(static it => it.Status == HealthStatus.Passing))
        {
            return [];
        }

        return (await FindingSurvey.RunAsync(agent, InDatacenter, permissions, aborted)).TryGet(
            out var findings,
            out var error
        )
            ? FindingSteps.ListCauses(findings, source.ServiceName, targets)
            : [CallSteps.Unexamined(source.ServiceName, error.Text)];
    }

    /// <summary>The configuration can be right while a firewall blocks the calls.</summary>
    private async ValueTask ExamineTrafficAsync(string destination, HashSet<string> targets)
    {
        var result = await agent.Server.CallAsync(TopologyMethods.ListTraffic, InDatacenter, aborted);
        if (!result.TryGet(out var reply, out var error))
        {
            _steps.Add(CallSteps.Unexamined(source.ServiceName, error.Text));
            return;
        }

        var edges = (reply.Edges ?? []).Where(it =>
            it.Source == source.ServiceName && targets.Contains(it.Destination)
        );
        _steps.AddRange(TrafficSteps.Check(destination, edges));
    }

    /// <summary>
    /// Keeps only the fields that identify the proxy's report. Whole instances would keep the replies for all targets
    /// in memory.
    /// </summary>
    private static CheckServiceNode KeepOnlyNames(CheckServiceNode instance) =>
        new()
        {
            Node = new() { Name = instance.Node?.Name ?? "" },
            Service = new() { ID = instance.Service?.ID ?? "", Kind = instance.Service?.Kind ?? "" },
        };

    private async ValueTask<RpcResult<List<CheckServiceNode>>> CallersAsync()
    {
        var sidecars = await InstancesAsync(
            source with
            {
                Connect = true,
                MergeCentralConfig = true,
            },
            static it => it.Service?.Kind != ServiceKinds.TerminatingGateway
        );
        return sidecars.TryGet(out var found, out _) && found.Count == 0
            ? await InstancesAsync(source, CallSteps.IsGateway)
            : sidecars;
    }

    /// <summary>
    /// Uses a stale read, as proxies do. Otherwise a follower would fetch the instances of each target from the leader.
    /// </summary>
    private async ValueTask<RpcResult<List<CheckServiceNode>>> InstancesAsync(
        ServiceSpecificRequest request,
        Func<CheckServiceNode, bool> counts
    ) =>
        (await agent.Server.CallAsync(HealthMethods.ServiceNodes, request with { AllowStale = true }, aborted)).TryGet(
            out var reply,
            out var error
        )
            ? (reply.Nodes ?? []).Where(counts).ToList()
            : error;

    private async ValueTask<RpcResult<List<List<ChainTarget>>>> TargetsAsync(
        List<CheckServiceNode> callers,
        string destination
    )
    {
        var upstream = callers
            .Select(it => CallSteps.FindUpstream(it, destination))
            .FirstOrDefault(static it => it is not null);
        if (upstream is { DestinationPeer: { Length: > 0 } peer })
        {
            return RpcResult.Success<List<List<ChainTarget>>>([
                [new ChainTarget { Service = destination, Peer = peer }],
            ]);
        }

        var request = new DiscoveryChainRequest
        {
            Datacenter = source.Datacenter,
            Token = source.Token,
            Name = destination,
            EvaluateInDatacenter = upstream?.Datacenter ?? "",
            EvaluateInNamespace = "default",
            EvaluateInPartition = "default",
        };
        var result = await agent.Server.CallAsync(DiscoveryChainMethods.Get, request, aborted);
        return result.TryGet(out var reply, out var error)
            ? CallSteps.ListTargets(reply.Chain ?? DiscoveryChain.Empty)
            : error;
    }

    /// <summary>
    /// The first healthy target receives the call, so the intentions of its service apply. Unhealthy targets before it
    /// are then only warnings.
    /// </summary>
    private async ValueTask ExamineResolverAsync(IEnumerable<ChainTarget> targets)
    {
        List<(ChainTarget Target, CallStep Step)> failed = [];
        foreach (var target in targets)
        {
            var step = await ExamineInstancesAsync(target);
            if (step.Status == HealthStatus.Passing)
            {
                _steps.Add(await ExamineIntentionsAsync(target));
                _steps.AddRange(
                    failed.Select(static it => it.Step with { Status = HealthStatus.Warning }).Append(step)
                );
                return;
            }

            failed.Add((target, step));
        }

        if (failed is [var first, ..])
        {
            _steps.Add(await ExamineIntentionsAsync(first.Target));
            _steps.AddRange(failed.Select(static it => it.Step));
        }
    }

    private async ValueTask<CallStep> ExamineInstancesAsync(ChainTarget target)
    {
        var request = source with
        {
            Datacenter = target.Peer.Length > 0 ? source.Datacenter : target.Datacenter,
            PeerName = target.Peer,
            ServiceName = target.Service,
            Connect = true,
            Filter = SubsetFilter.WithGateways(target.Subset.Filter),
        };
        if (!(await InstancesAsync(request, static _ => true)).TryGet(out var instances, out var error))
        {
            return CallSteps.Unexamined(target.Service, error.Text);
        }

        if (target.Peer.Length == 0)
        {
            _involved.AddRange(instances.Select(it => (target.Service, target.Datacenter, KeepOnlyNames(it))));
        }

        return CallSteps.CheckInstances(target, instances);
    }

    private async ValueTask<CallStep> ExamineIntentionsAsync(ChainTarget target)
    {
        if (target.Peer.Length > 0)
        {
            return CallSteps.Unexamined(
                target.Service,
                $"the call is authorized by intentions in the peer {target.Peer}"
            );
        }

        var request = new IntentionQueryRequest
        {
            Datacenter = source.Datacenter,
            Token = source.Token,
            Match = IntentionQueryMatch.ForDestination(target.Service),
        };
        var result = await agent.Server.CallAsync(IntentionMethods.Match, request, aborted);
        if (!result.TryGet(out var reply, out var error))
        {
            return CallSteps.Unexamined(target.Service, error.Text);
        }

        var deciding = IntentionSet.Deciding(reply.Matches is [{ } all] ? all : [], source.ServiceName, target.Service);
        return CallSteps.CheckIntention(
            deciding,
            target.Service,
            agent.Config.Acl.Settings.ProxiesAllowWithoutIntention
        );
    }

    private async ValueTask ExamineProxiesAsync()
    {
        foreach (var instances in _involved.GroupBy(static it => (it.Service, it.Datacenter), static it => it.Instance))
        {
            var (service, datacenter) = instances.Key;
            var request = source with { Datacenter = datacenter, ServiceName = service };
            var result = await agent.Server.CallAsync(TopologyMethods.ListProxies, request, aborted);
            _steps.AddRange(
                result.TryGet(out var reply, out var error)
                    ? CallSteps.CheckProxies(service, instances, reply.Proxies ?? [], agent.Time.GetUtcNow())
                    : [CallSteps.Unexamined(service, error.Text)]
            );
        }
    }
}
