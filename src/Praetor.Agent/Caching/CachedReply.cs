using Praetor.Model.Rpc;

namespace Praetor.Agent.Caching;

/// <summary>The result of a read from the agent's cache.</summary>
/// <param name="Result">The reply, or why there is none.</param>
/// <param name="Age">
/// How long the reply may have been out of date. Zero while refreshes succeed, and null for a cache miss.
/// </param>
public readonly record struct CachedReply<TReply>(RpcResult<TReply> Result, TimeSpan? Age);
