using Praetor.Model.Acl;
using Praetor.Model.AgentCommands;
using Praetor.Model.AutoConfig;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Model.ChangeStreams;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Coordinates;
using Praetor.Model.Diagnosis;
using Praetor.Model.Events;
using Praetor.Model.Journal;
using Praetor.Model.Keyrings;
using Praetor.Model.Kv;
using Praetor.Model.Machines;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Peerings;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rotation;
using Praetor.Model.Sessions;
using Praetor.Model.Settings;
using Praetor.Model.Transactions;
using Praetor.Model.Versions;

namespace Praetor.Model.Rpc;

/// <summary>
/// Lists all RPC methods. Each feature declares its methods next to their records. The names, requests and replies are
/// Consul's, unless a comment says otherwise.
/// </summary>
public static class ServerMethods
{
    /// <summary>The methods of all families.</summary>
    public static IReadOnlyList<RpcMethod> All { get; } =
    [
        .. AclMethods.Family.Methods,
        .. AutoConfigMethods.Family.Methods,
        .. CAMethods.Family.Methods,
        .. CatalogMethods.Family.Methods,
        .. ChangeStreamMethods.Family.Methods,
        .. ConfigEntryMethods.Family.Methods,
        .. CoordinateMethods.Family.Methods,
        .. DiscoveryChainMethods.Family.Methods,
        .. EventMethods.Family.Methods,
        .. FederationMethods.Family.Methods,
        .. FindingMethods.Family.Methods,
        .. HealthMethods.Family.Methods,
        .. IntentionMethods.Family.Methods,
        .. JournalMethods.Family.Methods,
        .. KeyringMethods.Family.Methods,
        .. KvMethods.Family.Methods,
        .. MachineMethods.Family.Methods,
        .. OperatorMethods.Family.Methods,
        .. AgentCommandMethods.Family.Methods,
        .. PeeringMethods.Family.Methods,
        .. PreparedQueryMethods.Family.Methods,
        .. SessionMethods.Family.Methods,
        .. SettingsMethods.Family.Methods,
        .. RotationMethods.Family.Methods,
        .. StatusMethods.Family.Methods,
        .. TopologyMethods.Family.Methods,
        .. TxnMethods.Family.Methods,
        .. VerificationMethods.Family.Methods,
        .. VersionMethods.Family.Methods,
    ];

    private static readonly SortedList<string, RpcMethod> ByName = new(
        All.ToDictionary(method => method.Name, StringComparer.Ordinal),
        StringComparer.Ordinal
    );

    /// <summary>The method of that name on the wire; null if there is none.</summary>
    public static RpcMethod? Find(string name) => ByName.GetValueOrDefault(name);
}
