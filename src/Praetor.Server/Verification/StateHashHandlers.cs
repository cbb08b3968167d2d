using Praetor.Acl.Authorizer;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.ServerCalls;

namespace Praetor.Server.Verification;

/// <summary>
/// Compares the state of the servers: <c>Praetor.CompareStates</c> and <c>Praetor.TableHashes</c>, which Consul does
/// not have. The leader writes a checkpoint to the log, and asks each server for the hash of its state at the index of
/// that entry.
/// </summary>
internal sealed class StateHashHandlers(
    RaftNode raft,
    ServerId local,
    Proposals proposals,
    StateHashes hashes,
    ServerDirectory directory,
    IRemoteServers remote,
    TimeProvider time
)
{
    // A million keys take a second to hash. A server that exceeds this timeout is reported as unresponsive.
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(30);

    public void AddTo(MethodTable table)
    {
        table.Add(VerificationMethods.CompareStates, ServedBy.Leader, CompareAsync);
        table.Add(VerificationMethods.TableHashes, ServedBy.AnyServer, HashAsync);
    }

    private async ValueTask<RpcResult<StateComparison>> CompareAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Operator, AclAccess.Write) is { } denial)
        {
            return denial;
        }

        var servers = raft.View.Configuration.Servers;
        foreach (var server in servers)
        {
            // Consul's servers have no such hash.
            if (directory.Find(server) is { Server.IsPraetor: false } other)
            {
                return new RpcError(
                    RpcErrorCode.UnknownMethod,
                    $"{other.Server.Name} runs Consul, which cannot hash its state"
                );
            }
        }

        var written = await proposals.ProposeCheckpointAsync(cancellationToken);
        if (!written.TryGet(out var index, out var error))
        {
            return error;
        }

        var states = await Task.WhenAll(
            servers.Select(it => RequestAsync(it, index, request.Token, cancellationToken))
        );
        return new StateComparison { Index = index, Servers = states };
    }

    private async ValueTask<RpcResult<TableHashes>> HashAsync(
        StateHashRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Operator, AclAccess.Write) is { } denial)
        {
            return denial;
        }

        return await WaitForHashAsync(request.Index, cancellationToken);
    }

    private async ValueTask<RpcResult<TableHashes>> WaitForHashAsync(ulong index, CancellationToken cancellationToken)
    {
        return await hashes.WaitAsync(index, cancellationToken) is { } hash
            ? hash
            : new RpcError(
                RpcErrorCode.NotReady,
                "this server has no hash for the requested index, because another comparison has begun or a snapshot "
                    + "was restored. Retry the comparison"
            );
    }

    private async Task<ServerState> RequestAsync(
        RaftServer server,
        ulong index,
        string token,
        CancellationToken cancellationToken
    )
    {
        var known = directory.Find(server)?.Server;
        var address = known?.Address ?? new ServerAddress("", "", server.Address, UsesTls: false);
        var request = new StateHashRequest { Index = index, Token = token };
        var result = await CallDeadline.RunAsync<TableHashes>(
            async ended =>
                server.Id == local
                    ? await WaitForHashAsync(index, ended)
                    : await remote.CallAsync(address, VerificationMethods.TableHashes, request, ended),
            ResponseTimeMax,
            time,
            cancellationToken
        );
        var state = new ServerState
        {
            ID = server.Id.Value,
            Node = known?.Name ?? RaftServerEntry.UnknownNode,
            Address = server.Address,
        };
        if ((result.Error ?? RequireSameMethod(result.Value)) is { } error)
        {
            return state with { Error = error.Text };
        }

        return state with
        {
            Hash = result.Value.Hash,
            Tables = result.Value.Tables,
        };
    }

    /// <summary>Another method gives other hashes for the same state, which must not look like a damaged server.</summary>
    internal static RpcError? RequireSameMethod(TableHashes hashes) =>
        hashes.Method == TableHashes.CurrentMethod
            ? null
            : RpcError.Invalid(
                "this server has another version of Praetor than the leader, and hashes its state differently. Compare the states after all servers are upgraded"
            );
}
