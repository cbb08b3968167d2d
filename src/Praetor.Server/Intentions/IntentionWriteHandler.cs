using Praetor.Foundation.Ids;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Commands;
using Praetor.Server.ConfigEntries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Intentions;

/// <summary>
/// Handles <c>Intention.Apply</c>, which changes one intention. All writes go to the primary datacenter.
/// </summary>
internal sealed class IntentionWriteHandler(
    Proposals proposals,
    ConfigEntryWrites writes,
    RequestForwarding forwarding,
    IntentionMigration migration,
    ServerSettings settings,
    IIdSource ids,
    TimeProvider time
)
{
    public void AddTo(MethodTable table) => table.Add(IntentionMethods.Apply, ServedBy.Leader, ApplyAsync);

    private async ValueTask<RpcResult<string>> ApplyAsync(
        IntentionRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (!settings.IsPrimary)
        {
            var forwarded = request with { Datacenter = settings.PrimaryDatacenter };
            return await forwarding.ToDatacenterAsync(
                settings.PrimaryDatacenter,
                IntentionMethods.Apply,
                forwarded,
                cancellationToken
            );
        }

        if (
            await migration.ValidateChangeAsync(ConfigEntryKinds.ServiceIntentions, caller.Author, cancellationToken) is
            { } closed
        )
        {
            return closed;
        }

        if (request.Mutation is not null)
        {
            return RpcError.Invalid("Mutation field is internal only and must not be set via RPC");
        }

        return await writes.RunAsync(
            caller.Permissions,
            (view, limits) => WriteAsync(request, caller, view, limits),
            cancellationToken
        );
    }

    private async ValueTask<RpcResult<string>> WriteAsync(
        IntentionRequest request,
        Caller caller,
        StateView view,
        EntryLimits limits
    )
    {
        var requested = request.Intention?.Value ?? Intention.Empty;
        var id = request.Op == IntentionRequest.Create ? ids.NewUuid() : requested.ID;
        var decision = new IntentionDecision(view, caller.Permissions, GoTime.From(time.GetUtcNow()));
        if (!decision.Decide(request.Op, requested, id).TryGet(out var mutation, out var rejection))
        {
            return rejection;
        }

        var command = new IntentionRequest
        {
            Datacenter = settings.Datacenter,
            Op = request.Op,
            Mutation = mutation,
        };
        return
            mutation is not null
            && (
                limits.Validate(request.Op, mutation)
                ?? ValidateRendering(requested.DestinationName, mutation.Value?.Value)
                ?? await proposals.WriteAsync(MessageType.Intention, command, caller.Author, CancellationToken.None)
            )
                is { } error
            ? error
            : id;
    }

    /// <summary>Checks only the written source, so that a stored mistake in another source holds back no intention.</summary>
    private RpcError? ValidateRendering(string destination, IntentionSource? source) =>
        source is null
            ? null
            : writes.ValidateRendering(
                ConfigEntry.Create(
                    ConfigEntryKinds.ServiceIntentions,
                    new ServiceIntentions { Name = destination, Sources = [source] }
                )
            );
}
