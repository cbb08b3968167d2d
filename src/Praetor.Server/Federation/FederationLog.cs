using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Commands;
using Praetor.Server.Requests;

namespace Praetor.Server.Federation;

/// <summary>
/// Proposes changes to federation states, unless the log entries would crash an old server. Each method returns an
/// error, or null on success.
/// </summary>
internal sealed class FederationLog(Proposals proposals, ServerDirectory servers, ServerSettings settings)
{
    private static readonly RpcError Disabled = new(
        RpcErrorCode.NotReady,
        "Federation states are currently disabled until all servers in the datacenter support the feature"
    );

    /// <summary>Returns an error if a server in the local or the primary datacenter is older than Consul 1.8.</summary>
    public RpcError? ValidateServers() =>
        servers
            .ListPeersAndCandidates()
            .Concat(servers.GetServers(settings.PrimaryDatacenter))
            .All(static it => it.Server.KnowsFederationStates)
            ? null
            : Disabled;

    public ValueTask<RpcError?> UpsertAsync(
        FederationState state,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) => ProposeAsync(FederationStateRequest.Upsert, state, author, cancellationToken);

    public ValueTask<RpcError?> DeleteAsync(
        string datacenter,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) =>
        ProposeAsync(
            FederationStateRequest.Delete,
            new FederationState { Datacenter = datacenter },
            author,
            cancellationToken
        );

    private async ValueTask<RpcError?> ProposeAsync(
        string operation,
        FederationState state,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        var command = new FederationStateRequest
        {
            Datacenter = settings.Datacenter,
            Op = operation,
            State = new StoredRecord<FederationState>(state),
        };
        return ValidateServers()
            ?? await proposals.WriteAsync(MessageType.FederationState, command, author, cancellationToken);
    }
}
