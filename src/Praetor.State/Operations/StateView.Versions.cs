using Praetor.Model.ExternalChecks;
using Praetor.Model.Versions;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateView
{
    private static readonly byte[] VersionKey = Keys.Create(VersionRecord.MetadataKey);

    public VersionRecord ClusterVersion => VersionRecord.Read(Schema.Metadata.Find(_view, VersionKey));

    /// <summary>Returns all records of the tables whose records can use <see cref="ClusterFeatures"/>.</summary>
    public IEnumerable<(string Kind, string Name, object Record)> RecordsWithFeatures() =>
        Named(Schema.ConfigEntries, static it => (it.Kind, it.Name, it))
            .Concat(
                Named(
                    Schema.Services,
                    static it => ("service", NameOnNode(it.Node, it.Service.ID, it.Service.PeerName), it.Service)
                )
            )
            .Concat(Named(Schema.Checks, static it => ("check", NameOnNode(it.Node, it.CheckID, it.PeerName), it)))
            .Concat(
                SystemMetadata(null, ExternalCheckSetting.MetadataKey).Value is { } setting
                    ? [("setting", "external-checks", setting)]
                    : []
            )
            .Concat(Named(Schema.FederationStates, static it => ("federation-state", it.Value.Datacenter, it.Value)))
            .Concat(Named(Schema.PreparedQueries, static it => ("query", it.ID, it)))
            .Concat(Named(Schema.AclTokens, static it => ("token", it.AccessorID, it)))
            .Concat(Named(Schema.AclRoles, static it => ("role", it.Name, it)))
            .Concat(Named(Schema.AclBindingRules, static it => ("binding-rule", it.ID, it)))
            .Concat(Named(Schema.AclAuthMethods, static it => ("auth-method", it.Name, it)))
            .Concat(KvListExpiring().Select(static it => ("key", it.Key.ToString(), (object)it)));

    private IEnumerable<(string, string, object)> Named<T>(Table<T> table, Func<T, (string, string, object)> name)
        where T : class => ToList(table.Prefix(_view, [])).Select(name);

    private static string NameOnNode(string node, string id, string peer) =>
        peer.Length == 0 ? $"{node}/{id}" : $"{node}/{id} from the peer {peer}";
}
