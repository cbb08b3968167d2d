using Praetor.Acl.Authorizer;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Storage;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.Verification;

/// <summary>
/// Reads checksums of this server's log for the <see cref="LogVerifier"/> of the leader: <c>Praetor.LogChecksum</c>.
/// </summary>
internal static class LogChecksums
{
    /// <summary>The most entries in one request, usually a few hundred kilobytes. A longer range is rejected.</summary>
    public const ulong EntriesMax = 1024;

    public static void AddTo(MethodTable table, RaftNode raft) =>
        table.Add(
            VerificationMethods.LogChecksum,
            ServedBy.AnyServer,
            (range, caller, _) =>
                ValueTask.FromResult(
                    caller.Permissions.Require(AclResource.Operator, AclAccess.Write)
                        ?? ValidateRange(range)
                        ?? RpcResult.Success(Read(raft, range))
                )
        );

    public static LogChecksumReply Read(RaftNode raft, LogChecksumRequest range)
    {
        try
        {
            return new()
            {
                Checksum =
                    $"{raft.ComputeChecksum((new LogIndex(range.FirstIndex), new LogIndex(range.LastIndex))):x8}",
            };
        }
        catch (StorageException compacted) when (compacted.IsMissing)
        {
            return LogChecksumReply.Empty;
        }
        catch (StorageException failure)
        {
            return new() { ReadError = failure.Message };
        }
    }

    private static RpcError? ValidateRange(LogChecksumRequest range) =>
        range.LastIndex < range.FirstIndex || range.LastIndex - range.FirstIndex >= EntriesMax
            ? RpcError.Invalid($"the range must have 1 to {EntriesMax} entries")
            : null;
}
