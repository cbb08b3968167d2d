using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Proxies;
using Praetor.Model.Transactions;

namespace Praetor.Model.Versions;

/// <summary>
/// Finds the <see cref="ClusterFeatures"/> that a request, a Raft command or a stored record uses. The steps from a record
/// to its nested records are generated (<see cref="ISearchedRecord"/>), so this class has only the exceptions.
/// </summary>
public static class FeatureSearch
{
    /// <summary>Returns null if Consul 1.16 can store the record completely.</summary>
    public static UsedFeatures? In(object? record)
    {
        List<ClusterFeature>? found = null;
        try
        {
            Search(record, ref found);
        }
        catch (WireFormatException)
        {
            // A config entry from a snapshot or from another datacenter is decoded here for the first time.
            (found ??= []).Add(ClusterFeatures.Undecodable);
        }

        return found is null ? null : new UsedFeatures(found);
    }

    private static void Search(object? record, ref List<ClusterFeature>? found)
    {
        switch (record)
        {
            case ISearchedRecord searched:
                searched.Search(ref found);
                break;
            // A deletion stores no field, but Consul crashes on the deletion of an unknown kind too.
            case ConfigEntryRequest { Op: ConfigEntryOp.Delete or ConfigEntryOp.DeleteCas, Entry: var deleted }:
                Search(ConfigEntry.ForDeletion(deleted.Kind, deleted.Name, 0), ref found);
                break;
            case ConfigEntryRequest request:
                Search(request.Entry, ref found);
                break;
            case ConfigEntry entry:
                AddOwnFeatures(entry, ref found);
                Search(ConfigEntryKinds.FindWritable(entry.Kind)?.Decode(entry), ref found);
                break;
            case IEnumerable<object?> items:
                foreach (var item in items)
                {
                    Search(item, ref found);
                }

                break;
        }
    }

    internal static void AddOwnFeatures<T>(T record, ref List<ClusterFeature>? found)
        where T : class
    {
        foreach (var feature in OwnedBy<T>.Features)
        {
            if (feature.IsUsedBy(record) && found?.Contains(feature) != true)
            {
                (found ??= []).Add(feature);
            }
        }
    }

    /// <summary>Searches the value of a record's property, which is a nested record or a list of records.</summary>
    internal static void SearchPart(object record, string property, object? part, ref List<ClusterFeature>? found)
    {
        if (part is not null && Counts(record, property))
        {
            Search(part, ref found);
        }
    }

    /// <summary>Whether the features in a property count. They do not if the operation only deletes or reads.</summary>
    private static bool Counts(object record, string property) =>
        record switch
        {
            TxnServiceOp it => ClusterFeatures.Stores(it.Verb),
            TxnCheckOp it => ClusterFeatures.Stores(it.Verb),
            FederationStateRequest it => it.Op != FederationStateRequest.Delete,
            SystemMetadataRequest it => it.Op == "upsert",
            PreparedQueryRequest it => it.Op != PreparedQueryOp.Delete,
            IntentionRequest it => it.Op != IntentionRequest.Delete,
            // An Envoy extension is a feature only in a config entry, and not in the registration of a proxy.
            ConnectProxyConfig => property != nameof(ConnectProxyConfig.EnvoyExtensions),
            _ => true,
        };

    private static class OwnedBy<T>
    {
        public static readonly ClusterFeature[] Features =
        [
            .. ClusterFeatures.All.Where(static it => it.Owner == typeof(T)),
        ];
    }
}
