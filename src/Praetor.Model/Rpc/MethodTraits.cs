namespace Praetor.Model.Rpc;

/// <summary>What each RPC method must declare. <see cref="RpcMethod"/> explains the properties.</summary>
internal sealed record MethodTraits(
    bool IsRead,
    bool IsShared = false,
    CallPriority Priority = CallPriority.Normal,
    bool IsRateLimited = true
)
{
    public static readonly MethodTraits Write = new(IsRead: false);
    public static readonly MethodTraits Read = new(IsRead: true);
    public static readonly MethodTraits SharedRead = Read with { IsShared = true };
    public static readonly MethodTraits VitalRead = Read with { Priority = CallPriority.Vital };
    public static readonly MethodTraits VitalWrite = Write with { Priority = CallPriority.Vital };
    public static readonly MethodTraits Probe = Read with { Priority = CallPriority.Probe, IsRateLimited = false };

    // As in Consul, applications that use up the rate limit must not keep the operator from repairing the cluster.
    public static readonly MethodTraits OperatorRead = Read with { IsRateLimited = false };
    public static readonly MethodTraits OperatorWrite = Write with { IsRateLimited = false };
}
