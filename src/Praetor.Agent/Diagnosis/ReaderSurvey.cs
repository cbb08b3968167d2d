using Praetor.Acl.Authorizer;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Diagnosis;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Readers;

namespace Praetor.Agent.Diagnosis;

/// <summary>
/// Collects the readers of a key or a service from this agent and from each server. Client agents have no RPC port, but
/// the servers know what each client agent reads. Thread-safe.
/// </summary>
public sealed class ReaderSurvey(
    GossipPool pool,
    OwnReport own,
    RecentReads reads,
    IRemoteServers remote,
    TimeProvider time
)
{
    // Shorter than the polling interval of the web UI.
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(2);

    /// <param name="permissions">The permissions of the request's token, which decide which nodes are named.</param>
    public async ValueTask<ReaderList> RunAsync(
        ReaderRequest request,
        Authorizer permissions,
        CancellationToken cancellationToken
    )
    {
        var servers = own.Servers().Where(it => it.Member.Name != pool.Name && it.Member.Status == MemberStatus.Alive);
        (string Node, ReaderList List)[] responses =
        [
            (pool.Name, reads.FindReaders(request)),
            .. await Task.WhenAll(servers.Select(it => FetchReadersAsync(it.Server, request, cancellationToken))),
        ];
        var members = pool.View.Members.ToLookup(static it => it.Address.ToString(), StringComparer.Ordinal);
        var readers =
            from response in responses
            from reader in response.List.Readers ?? []
            let node = reader.Via == ReaderEntry.Agent ? ClientAmong([.. members[reader.Address]]) : response.Node
            where node is not null
            orderby reader.Time descending
            select reader with
            {
                Node = permissions.CanReadNode(node) ? node : "",
            };
        return new ReaderList
        {
            Complete = responses.All(static it => it.List.Complete),
            Readers = [.. readers.DistinctBy(static it => it with { Time = default, Blocking = false })],
        };
    }

    /// <summary>
    /// Returns an empty, incomplete list if the server runs Consul, denies the call or does not respond.
    /// </summary>
    private async Task<(string, ReaderList)> FetchReadersAsync(
        ServerMember server,
        ReaderRequest request,
        CancellationToken cancellationToken
    )
    {
        var response = server.IsPraetor
            ? await CallDeadline.RunAsync(
                ended => remote.CallAsync(server.Address, StatusMethods.Readers, request, ended),
                ResponseTimeMax,
                time,
                cancellationToken
            )
            : ReaderList.Empty;
        return (server.Name, response.TryGet(out var list, out _) ? list : ReaderList.Empty);
    }

    /// <summary>
    /// The name of the client agent at an address; empty if it is unknown or ambiguous. Null if only servers have the
    /// address, because a server records the reads that it forwards.
    /// </summary>
    private static string? ClientAmong(List<SerfMember> members) =>
        members.FindAll(static it => it.Tags.GetValueOrDefault("role") != MemberRoles.Server) switch
        {
            [] when members.Count > 0 => null,
            [var only] => only.Name,
            _ => "",
        };
}
