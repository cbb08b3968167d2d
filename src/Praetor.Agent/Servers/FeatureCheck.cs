using Praetor.Gossip.Serf;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;
using Praetor.ServerCalls;

namespace Praetor.Agent.Servers;

/// <summary>
/// A link that rejects a write if a server of the datacenter is too old for the write's features. The leader's check is
/// not enough, because an older server drops unknown fields when it handles or forwards a request.
/// </summary>
/// <param name="members">Returns the servers that can receive the request. A server that the leader rejects cannot.</param>
public sealed class FeatureCheck(IServerLink inner, Func<IEnumerable<SerfMember>> members) : IServerLink
{
    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        StoresFields(method) && FeatureSearch.In(request)?.RejectionBy(Limits()) is { } error
            ? ValueTask.FromResult<RpcResult<TReply>>(error)
            : inner.CallAsync(method, request, cancellationToken);

    /// <summary>An operator must be able to delete the config entry that keeps an older server from joining.</summary>
    private static bool StoresFields(RpcMethod method) => !method.IsRead && method != ConfigEntryMethods.Delete;

    /// <summary>A server that has failed in gossip counts, because it may still receive requests.</summary>
    private IEnumerable<VersionLimit> Limits() =>
        from member in members()
        where member.Status != MemberStatus.Left
        let server = ServerMember.From(member.Name, member.Address, member.Tags)
        where server is not null
        select VersionLimit.From(server);
}
