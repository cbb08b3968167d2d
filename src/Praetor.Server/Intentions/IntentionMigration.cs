using Praetor.Mesh.Intentions;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Intentions;

/// <summary>
/// Migrates the legacy intentions of Consul before 1.9 to config entries, and rejects writes until that is done. Every
/// new cluster runs the migration with an empty table. The class keeps no state, so the next leader repeats an
/// interrupted migration.
/// </summary>
internal sealed class IntentionMigration(
    StateStore store,
    Proposals proposals,
    ServerDirectory servers,
    RequestForwarding forwarding,
    ServerSettings settings
)
{
    /// <summary>
    /// Writes config entries for the legacy table, and then empties the table. That also sets the config entry index,
    /// so that clients can block for the first config entry. The caller must check that all servers support these log
    /// entries.
    /// </summary>
    public async ValueTask<RpcError?> RoundAsync(CancellationToken cancellationToken)
    {
        var view = store.View();
        if (view.IntentionsAreEntries || (view.HasLegacyIntentions && !settings.IsPrimary))
        {
            return null;
        }

        foreach (var intentions in LegacyIntentions.ToEntries(view.LegacyIntentions(null).Value))
        {
            var entry = ConfigEntry.Create(ConfigEntryKinds.ServiceIntentions, intentions).WithHash();
            var request = new ConfigEntryRequest(entry, ConfigEntryOp.Upsert, settings.Datacenter, "");
            if (
                (
                    await proposals.ProposeUnlessRestoredAsync(
                        view.Version,
                        MessageType.ConfigEntry,
                        request,
                        CommandAuthor.None,
                        cancellationToken
                    )
                ).Error is
                { } error
            )
            {
                return error;
            }
        }

        return await SwitchAsync(view, CommandAuthor.None, cancellationToken);
    }

    /// <summary>
    /// Drops the legacy table in a secondary datacenter, once the primary's migrated config entries have been
    /// replicated.
    /// </summary>
    /// <param name="index">The index of the primary datacenter up to which its entries are stored here.</param>
    /// <param name="token">The replication token.</param>
    /// <param name="cancellationToken">Cancelled when the term ends.</param>
    public async ValueTask<RpcError?> EntriesReplicatedAsync(
        ulong index,
        string token,
        CancellationToken cancellationToken
    )
    {
        var view = store.View();
        if (!view.HasLegacyIntentions || servers.HasServerWithoutFeatures())
        {
            return null;
        }

        var request = new IntentionListRequest
        {
            Datacenter = settings.PrimaryDatacenter,
            Token = token,
            Legacy = true,
        };
        var result = await forwarding.ToDatacenterAsync(
            settings.PrimaryDatacenter,
            IntentionMethods.List,
            request,
            cancellationToken
        );
        return
            result.TryGet(out var primary, out _)
            && primary is { Intentions: not { Count: > 0 }, ResultsFilteredByAcls: false }
            && primary.Index <= index
            ? await SwitchAsync(view, CommandAuthor.None, cancellationToken)
            : result.Error;
    }

    /// <summary>
    /// Returns an error if the kind is <c>service-intentions</c> and cannot be changed now, and otherwise null.
    /// </summary>
    public async ValueTask<RpcError?> ValidateChangeAsync(
        string kind,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        var view = store.View();
        if (kind != ConfigEntryKinds.ServiceIntentions)
        {
            return null;
        }

        if (!settings.IsMeshEnabled)
        {
            return RpcError.MeshDisabled;
        }

        if (view.IntentionsAreEntries)
        {
            return null;
        }

        if (view.HasLegacyIntentions || servers.HasServerWithoutFeatures())
        {
            return new RpcError(
                RpcErrorCode.NotReady,
                "Intentions are read only while being upgraded to config entries"
            );
        }

        // A write can arrive before the first leader has run the migration, so migrate now. Repeating the migration
        // changes only indexes.
        return await SwitchAsync(view, author, cancellationToken);
    }

    private async ValueTask<RpcError?> SwitchAsync(
        StateView view,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) =>
        (
            await proposals.ProposeUnlessRestoredAsync(
                view.Version,
                MessageType.Intention,
                new IntentionRequest { Op = IntentionRequest.DeleteAll },
                author,
                cancellationToken
            )
        ).Error;
}
