using Praetor.Model.Acl;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.Model.Subscriptions;
using Praetor.State;

namespace Praetor.Server.Requests;

/// <summary>
/// Keeps the secrets of local ACL tokens in this datacenter. Every RPC, subscription and snapshot request for another
/// datacenter passes through <see cref="RemoveLocalTokens"/>, and is anonymous there, as in Consul.
/// </summary>
internal static class LocalTokens
{
    // The other datacenter finds no token with this secret, just as it would find none with the real secret.
    private const string UnknownSecret = "local-token-of-another-datacenter";

    public static bool IsLocalToken(this StateView state, string secret) =>
        secret.Length > 0 && state.AclTokenBySecret(secret) is { Local: true };

    // The cast is safe, because a copy of a record keeps its runtime type.
    public static TRequest RemoveLocalTokens<TRequest>(this StateView state, TRequest request) =>
        (TRequest)RemoveFromBody(state, RemoveFromCaller(state, request))!;

    private static object? RemoveFromCaller(StateView state, object? request) =>
        request switch
        {
            QueryOptions it when state.IsLocalToken(it.Token) => it with { Token = "" },
            WriteRequest it when state.IsLocalToken(it.Token) => it with { Token = "" },
            ConfigEntryRequest it when state.IsLocalToken(it.Token) => it with { Token = "" },
            ManualVirtualIPsRequest it when state.IsLocalToken(it.Token) => it with { Token = "" },
            SubscribeRequest it when state.IsLocalToken(it.Token) => it with { Token = "" },
            SnapshotRequest it when state.IsLocalToken(it.Token) => it with { Token = "" },
            _ => request,
        };

    private static object? RemoveFromBody(StateView state, object? request) =>
        request switch
        {
            PreparedQueryExecuteRemoteRequest it when state.IsLocalToken(it.Query.Token) => it with
            {
                Query = it.Query with { Token = "" },

                // A query without a token runs with the caller's token, which the query's token must replace.
                Token = "",
            },
            AclTokenReadRequest it when state.IsLocalToken(it.TokenID) => it with { TokenID = UnknownSecret },
            _ => request,
        };
}
