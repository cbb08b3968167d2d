using System.Net;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Gossip.Serf;
using Praetor.Model.Acl;
using Praetor.Model.Diagnosis;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;
using Praetor.ServerCalls;

namespace Praetor.Agent.Diagnosis;

/// <summary>
/// Collects a <see cref="ClusterStatus"/>. It calls each server directly, so it needs no leader. Thread-safe.
/// </summary>
public sealed class ClusterSurvey(LocalAgent agent, OwnReport own, IRemoteServers remote, TimeProvider time)
{
    // A server needs three seconds to find that a port drops packets.
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(6);

    // A shorter fault may be an election, or the start of a server.
    private static readonly TimeSpan FaultMin = TimeSpan.FromSeconds(15);

    /// <param name="token">The ACL token for the requests to the servers.</param>
    /// <param name="permissions">The token's permissions, which decide which nodes and services are named.</param>
    public async ValueTask<RpcResult<ClusterStatus>> RunAsync(
        string token,
        Authorizer permissions,
        CancellationToken cancellationToken
    )
    {
        var pool = agent.Pools.Lan;
        // Create the local report first, so that the limit on reports also limits the calls to servers.
        if (!(await own.MakeAsync("", cancellationToken)).TryGet(out var report, out var rejection))
        {
            return rejection;
        }

        var responses = await Task.WhenAll(
            own.Servers()
                .Where(it =>
                    agent.Pools.IsInOwnCluster(it.Server)
                    || it is { Member.Status: MemberStatus.Alive, Server.RaftClusterId: null }
                )
                .Select(it => SurveyServerAsync(it.Member, it.Server, token, cancellationToken))
        );
        // A server without peers is still joining, and its report can show why. Other clusters have their own finding.
        responses = Array.FindAll(responses, it => agent.Pools.IsInOwnCluster(it.Server) || it.Peers.Count == 0);
        var servers = await ListServersAsync(responses, token, cancellationToken);
        var clients = pool
            .View.Members.Where(static it => it.Tags.GetValueOrDefault("role") != MemberRoles.Server)
            .Where(it => it.Name == pool.Name || (it.Status == MemberStatus.Failed && permissions.CanReadNode(it.Name)))
            .Select(it => ToStatus(it) with { Failure = it.Name == pool.Name ? "" : "failed in gossip" });
        var status = new ClusterStatus
        {
            Datacenter = agent.Config.Node.Datacenter,
            Voters = servers.Count(static it => it.Voter),
            VotersExpected = responses.Select(static it => it.Server.Expect).DefaultIfEmpty().Max(),
            Agents =
            [
                .. servers
                    .Concat(clients)
                    .Select(it => it.Node == pool.Name ? it with { Report = it.Report ?? report } : it),
            ],
        };
        var isTokenUnknown = await IsOwnTokenUnknownAsync(responses, cancellationToken);
        var surveyed = await SurveyServicesAsync(servers, token, permissions, cancellationToken);
        surveyed.AddRange(await SurveyVersionAsync(responses, token, permissions, cancellationToken));
        surveyed.AddRange(ProbeFindings.List(JoinFaults(servers, responses)));
        surveyed.AddRange(
            KeyFindings.Examine(
                servers,
                pool.View.Members.Where(it => permissions.CanReadNode(it.Name)),
                isFromInit: agent.Config.Machines.RemembersServers
            )
        );
        return ClusterFindings.With(status, surveyed, isTokenUnknown);
    }

    /// <summary>A server that waits to become a Raft peer has no leader, but that is not a fault.</summary>
    private static List<(AgentStatus, ServerFault)> JoinFaults(List<AgentStatus> servers, ServerResponse[] responses) =>
        servers.ConvertAll(server =>
            (
                server,
                Array.Find(responses, it => it.Status.Node == server.Node && it.Peers.Contains(server.Address))?.Fault
                    ?? ServerFault.None
            )
        );

    /// <summary>A missing leader and a missing permission have findings of their own.</summary>
    private async ValueTask<IEnumerable<Finding>> SurveyVersionAsync(
        ServerResponse[] responses,
        string token,
        Authorizer permissions,
        CancellationToken cancellationToken
    )
    {
        var request = new DCSpecificRequest { Datacenter = agent.Config.Node.Datacenter, Token = token };
        return
            Array.Find(responses, static it => it.Leader == it.Status.Address) is { Server.IsPraetor: true } leader
            && (await CallAsync(leader.Server, VersionMethods.Get, request, cancellationToken)).TryGet(
                out var status,
                out _
            )
            ? ClusterVersionFindings.Examine(
                status,
                agent.Pools.Lan.View.Members.Where(it => permissions.CanReadNode(it.Name))
            )
            : [];
    }

    private async ValueTask<List<Finding>> SurveyServicesAsync(
        List<AgentStatus> servers,
        string token,
        Authorizer permissions,
        CancellationToken cancellationToken
    )
    {
        if (servers.TrueForAll(static it => it.Failure.Length > 0))
        {
            return [];
        }

        var request = new DCSpecificRequest
        {
            Datacenter = agent.Config.Node.Datacenter,
            Token = token,
            AllowStale = !servers.Exists(static it => it.Leader),
        };
        var result = await CallDeadline.RunAsync(
            ended => FindingSurvey.RunAsync(agent, request, permissions, ended),
            ResponseTimeMax,
            time,
            cancellationToken
        );
        if (!result.TryGet(out var findings, out var error))
        {
            return [ClusterFindings.ReportUnexaminedServices(error.Text)];
        }

        return permissions.MissingForFindings() is [_, ..] missing
            ? [.. findings, ClusterFindings.ReportHiddenFindings(missing)]
            : findings;
    }

    /// <summary>
    /// Only the leader is asked: a follower may not have a new token yet, and the agent's cache may keep a deleted one.
    /// </summary>
    private async ValueTask<bool> IsOwnTokenUnknownAsync(
        ServerResponse[] responses,
        CancellationToken cancellationToken
    )
    {
        var secret = agent.OwnToken;
        if (secret.Length == 0 || Array.Find(responses, static it => it.Leader == it.Status.Address) is not { } leader)
        {
            return false;
        }

        var request = new AclTokenReadRequest
        {
            Datacenter = agent.Config.Node.Datacenter,
            Token = secret,
            TokenID = secret,
            TokenIDType = AclTokenReadRequest.BySecret,
        };
        var result = await CallAsync(leader.Server, AclMethods.TokenRead, request, cancellationToken);
        return result.Match(static reply => reply.Token is null, static error => error.IsAclNotFound);
    }

    /// <summary>
    /// Lists the servers with their Raft roles. The roles come from the leader, or else from the server that knows the
    /// most peers.
    /// </summary>
    private async ValueTask<List<AgentStatus>> ListServersAsync(
        ServerResponse[] responses,
        string token,
        CancellationToken cancellationToken
    )
    {
        var best = responses.MaxBy(static it => (it.Leader == it.Status.Address, it.Leader.Length > 0, it.Peers.Count));
        var (voters, health) = best is { Status.Failure: "" }
            ? await ReadRaftPeersAtAsync(best, token, cancellationToken)
            : ([], []);
        var known = responses.Select(it =>
            it.Status with
            {
                Leader = it.Status.Address == best?.Leader,
                Voter = IsVoter(it.Server, voters),
                EntriesBehind = health.FirstOrDefault(server => server.ID == it.Server.Id)
                    is { Voter: true, Healthy: false } slow
                    ? health.Max(static server => server.LastIndex) - slow.LastIndex
                    : 0,
            }
        );
        var unknown = ListUnknownVoters([.. responses.Select(static it => it.Server)], voters)
            .Select(static address => new AgentStatus
            {
                Node = address,
                Address = address,
                Server = true,
                Voter = true,
                Failure = "it is a Raft peer, but not in the gossip pool",
            });
        return [.. known.Concat(unknown).OrderBy(static it => it.Node, StringComparer.Ordinal)];
    }

    internal static bool IsVoter(ServerMember server, IReadOnlyList<RaftServerEntry> voters) =>
        !server.IsReadReplica && voters.Any(it => IsSame(server, it));

    /// <summary>Returns the addresses of the voters that gossip does not know. They still count for the quorum.</summary>
    internal static IEnumerable<string> ListUnknownVoters(
        IReadOnlyList<ServerMember> servers,
        IReadOnlyList<RaftServerEntry> voters
    ) => voters.Where(voter => !servers.Any(it => IsSame(it, voter))).Select(static it => it.Address);

    /// <summary>Compares the ID too, if the voter has one, because a new server can have a dead voter's address.</summary>
    private static bool IsSame(ServerMember server, RaftServerEntry voter) =>
        voter.Address == server.Address.Address && (voter.ID.Length == 0 || voter.ID == server.Id);

    /// <summary>
    /// Reads the voters. From a leader it also reads their health, because a server with a hanging disk still responds.
    /// If the token may not read the Raft configuration, all peers count as voters, and have no ID.
    /// </summary>
    private async ValueTask<(IReadOnlyList<RaftServerEntry>, IReadOnlyList<ServerHealthEntry>)> ReadRaftPeersAtAsync(
        ServerResponse surveyed,
        string token,
        CancellationToken cancellationToken
    )
    {
        var request = new DCSpecificRequest { Datacenter = agent.Config.Node.Datacenter, Token = token };
        IReadOnlyList<RaftServerEntry> voters = (
            await CallAsync(
                surveyed.Server,
                OperatorMethods.RaftGetConfiguration,
                request with
                {
                    AllowStale = true,
                },
                cancellationToken
            )
        ).TryGet(out var raft, out _)
            ? [.. (raft.Servers ?? []).Where(static it => it.Voter)]
            : [.. surveyed.Peers.Select(static address => new RaftServerEntry { Address = address })];
        return
            surveyed.Leader == surveyed.Status.Address
            && (await CallAsync(surveyed.Server, OperatorMethods.ServerHealth, request, cancellationToken)).TryGet(
                out var health,
                out _
            )
            ? (voters, health.Servers ?? [])
            : (voters, []);
    }

    private async Task<ServerResponse> SurveyServerAsync(
        SerfMember member,
        ServerMember server,
        string token,
        CancellationToken cancellationToken
    )
    {
        var status = ToStatus(member) with { Server = true, Address = server.Address.Address };
        var query = new DCSpecificRequest();
        if (
            !(await CallAsync(server, StatusMethods.Leader, query, cancellationToken)).TryGet(
                out var leader,
                out var error
            )
            || !(await CallAsync(server, StatusMethods.Peers, query, cancellationToken)).TryGet(
                out var peers,
                out error
            )
        )
        {
            return new ServerResponse(server, status with { Failure = error.Text }, "", []);
        }

        var fault = ServerFault.None;
        if (server.IsPraetor)
        {
            var probe = FindLastingFaultAsync(server, cancellationToken);
            var request = new AgentReportRequest
            {
                Node = agent.Pools.Lan.Name,
                Token = token,
                AllowStale = true,
            };
            var sent = time.GetUtcNow();
            var result = await CallAsync(server, StatusMethods.AgentReport, request, cancellationToken);
            status = result.Match(
                report =>
                    status with
                    {
                        Report = report,
                        ClockOffset = ComputeClockOffset(report, sent, time.GetUtcNow() - sent),
                    },
                rejection => status with { ReportError = rejection.Text }
            );
            fault = await probe;
        }

        return new ServerResponse(server, status, leader, peers ?? [], fault);
    }

    private async Task<ServerFault> FindLastingFaultAsync(ServerMember server, CancellationToken cancellationToken) =>
        (await CallAsync(server, StatusMethods.Probe, ProbeRequest.Padded, cancellationToken)).Match(
            static reply => reply.FailingFor.ToTimeSpan() >= FaultMin ? (ServerFault)reply.Fault : ServerFault.None,
            static error => error.Code == RpcErrorCode.NoResponse ? ServerFault.NoResponse : ServerFault.None
        );

    private ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        ServerMember server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        CallDeadline.RunAsync(
            ended =>
                server.Name == agent.Pools.Lan.Name
                    ? agent.Server.CallAsync(method, request, ended)
                    : remote.CallAsync(server.Address, method, request, ended),
            ResponseTimeMax,
            time,
            cancellationToken
        );

    /// <summary>
    /// With synchronized clocks, the report's timestamps lie between the start and the end of the call. Only the time
    /// outside that range counts, so network latency is never mistaken for a clock offset.
    /// </summary>
    internal static GoDuration ComputeClockOffset(AgentReport report, DateTimeOffset sent, TimeSpan roundTrip)
    {
        var behind = (report.Began.ToDateTimeOffset() - sent).TotalSeconds;
        var ahead = (report.Ended.ToDateTimeOffset() - sent - roundTrip).TotalSeconds;
        return GoDuration.FromSeconds(int.CreateSaturating(Math.Round(behind < 0 ? behind : Math.Max(ahead, 0))));
    }

    private static AgentStatus ToStatus(SerfMember member) =>
        new()
        {
            Node = member.Name,
            Address = new IPEndPoint(member.Address, member.Port).ToString(),
            Version = MemberVersion.Describe(member.Tags),
        };

    private sealed record ServerResponse(
        ServerMember Server,
        AgentStatus Status,
        string Leader,
        IReadOnlyList<string> Peers,
        ServerFault Fault = ServerFault.None
    );
}
