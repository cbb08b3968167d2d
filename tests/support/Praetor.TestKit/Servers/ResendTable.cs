using Praetor.Model.Rpc;

namespace Praetor.TestKit.Servers;

/// <summary>Which calls are sent again after an error.</summary>
public enum Resent
{
    Nothing,
    Reads,
    ReadsAndWrites,
}

/// <summary>For each error code, which calls a client agent and a follower must send again.</summary>
public static class ResendTable
{
    public static IReadOnlyDictionary<RpcErrorCode, (Resent ByClientAgent, Resent ByFollower)> Rows { get; } =
        new Dictionary<RpcErrorCode, (Resent, Resent)>
        {
            [RpcErrorCode.Unknown] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.Internal] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.Invalid] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.ReadOnlyField] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.TooLarge] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.QuotaExceeded] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.UnknownMethod] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.FeatureDisabled] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.AclDisabled] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.AclBootstrapDone] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.NotRegistered] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.NotFound] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.PermissionDenied] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.TokenNotFound] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.AclObjectNotFound] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.PeeringTokenRejected] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.UnknownDatacenter] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.Conflict] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.NotReady] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.NoLeader] = (Resent.ReadsAndWrites, Resent.ReadsAndWrites),
            [RpcErrorCode.ServerUnreachable] = (Resent.ReadsAndWrites, Resent.ReadsAndWrites),
            [RpcErrorCode.Unavailable] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.Interrupted] = (Resent.Reads, Resent.Reads),
            [RpcErrorCode.NoResponse] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.Overloaded] = (Resent.ReadsAndWrites, Resent.ReadsAndWrites),
            [RpcErrorCode.ServerRateLimited] = (Resent.ReadsAndWrites, Resent.Nothing),
            [RpcErrorCode.LeaderRateLimited] = (Resent.Nothing, Resent.Nothing),
            [RpcErrorCode.RateLimited] = (Resent.Nothing, Resent.Nothing),
        };
}
