using Praetor.Mesh.Intentions;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Intentions;

/// <summary>
/// The leader's switch from the table of intentions that Consul had before 1.9 to configuration entries, and the
/// refusal of writes until then. Every new cluster goes through it, with an empty table. It keeps no state: the next
/// leader repeats what was interrupted.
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
    /// Writes the entries for the old table, and then empties it. That also sets the index of the configuration
    /// entries, by which clients can wait for the first one. The caller has made sure that all servers know these log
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
            var entry = ConfigEntry.Of(ConfigEntryKinds.ServiceIntentions, intentions).WithHash();
            var request = new ConfigEntryRequest(entry, ConfigEntryOp.Upsert, settings.Datacenter, "");
            if (
                (
                    await proposals.ProposeConditionalAsync(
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

        return await SwitchAsync(CommandAuthor.None, cancellationToken);
    }

    /// <summary>
    /// A secondary datacenter gives up its old table once it has the entries that the primary one made of its own.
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
        if (!store.View().HasLegacyIntentions || servers.HasServerWithoutFeatures())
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
            ? await SwitchAsync(CommandAuthor.None, cancellationToken)
            : result.Error;
    }

    /// <summary>
    /// Why entries of a kind cannot be changed now; null if they can, and for every kind but intentions.
    /// </summary>
    public async ValueTask<RpcError?> FaultOfChangeAsync(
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

        // A write can reach the first leader before its first round. A second switch changes only indexes.
        return await SwitchAsync(author, cancellationToken);
    }

    private ValueTask<RpcError?> SwitchAsync(CommandAuthor author, CancellationToken cancellationToken) =>
        proposals.WriteAsync(
            MessageType.Intention,
            new IntentionRequest { Op = IntentionRequest.DeleteAll },
            author,
            cancellationToken
        );
}
