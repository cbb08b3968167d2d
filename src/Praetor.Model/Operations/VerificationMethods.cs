using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>The methods that compare the logs and states of servers.</summary>
public static class VerificationMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>The hashes of the states of all servers at one index. Consul lacks this method.</summary>
    public static readonly RpcMethod<DCSpecificRequest, StateComparison> CompareStates = Family.Add<
        DCSpecificRequest,
        StateComparison
    >("Praetor.CompareStates", MethodTraits.Read);

    /// <summary>Lists the records that prevent a downgrade to Consul. Consul lacks this method.</summary>
    public static readonly RpcMethod<DowngradeRequest, DowngradeReport> DowngradeReport = Family.Add<
        DowngradeRequest,
        DowngradeReport
    >("Praetor.DowngradeReport", MethodTraits.Read);

    /// <summary>The checksum of a range of the server's Raft log. Consul lacks this method.</summary>
    public static readonly RpcMethod<LogChecksumRequest, LogChecksumReply> LogChecksum = Family.Add<
        LogChecksumRequest,
        LogChecksumReply
    >("Praetor.LogChecksum", MethodTraits.Read);

    /// <summary>The hashes of the server's tables at a checkpoint. Consul lacks this method.</summary>
    public static readonly RpcMethod<StateHashRequest, TableHashes> TableHashes = Family.Add<
        StateHashRequest,
        TableHashes
    >("Praetor.TableHashes", MethodTraits.Read);
}
