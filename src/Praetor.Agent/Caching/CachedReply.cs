using Praetor.Model.Rpc;

namespace Praetor.Agent.Caching;

/// <summary>What the agent's cache answers.</summary>
/// <param name="Result">The reply, or why there is none.</param>
/// <param name="Age">
/// For how long the reply may have been out of date; zero while the cache is kept up to date. Null if a server was
/// asked for this request.
/// </param>
public readonly record struct CachedReply<TReply>(RpcResult<TReply> Result, TimeSpan? Age);
