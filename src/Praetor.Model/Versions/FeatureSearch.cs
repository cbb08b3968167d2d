using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Kv;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Services;
using Praetor.Model.Transactions;

namespace Praetor.Model.Versions;

/// <summary>Finds the <see cref="ClusterFeatures"/> that a request, a Raft command or a stored record uses.</summary>
public static class FeatureSearch
{
    private static readonly Dictionary<Type, ClusterFeature[]> ByOwner = ClusterFeatures
        .All.GroupBy(static it => it.Owner)
        .ToDictionary(static it => it.Key, static it => it.ToArray());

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
        if (record is null)
        {
            return;
        }

        if (record is IEnumerable<object?> items)
        {
            foreach (var item in items)
            {
                Search(item, ref found);
            }

            return;
        }

        foreach (var feature in ByOwner.GetValueOrDefault(record.GetType(), []))
        {
            if (feature.IsUsedBy(record) && found?.Contains(feature) != true)
            {
                (found ??= []).Add(feature);
            }
        }

        Search(GetParts(record), ref found);
    }

    /// <summary>
    /// Returns the nested record, or the list of records, that can use a feature. <c>ClusterFeaturesTests</c> fails if
    /// a path to a declared field is missing here.
    /// </summary>
    private static object? GetParts(object record) =>
        record switch
        {
            // KV writes are the most frequent commands, so they skip the remaining cases.
            KvsRequest it => it.Entry.ExpiresAt is null ? null : it.Entry,
            TxnKvOp it => it.Entry.ExpiresAt is null ? null : it.Entry,
            RegisterRequest it => Several(it.Service, it.Check, it.Checks),
            TxnRequest it => it.Ops,
            TxnOp it and ({ Service: not null } or { Check: not null }) => Several(it.KV, it.Service, it.Check),
            TxnOp it => it.KV,
            TxnServiceOp { Verb: TxnVerb.Set or TxnVerb.Cas } it => it.Service,
            TxnCheckOp { Verb: TxnVerb.Set or TxnVerb.Cas } it => it.Check,
            NodeService it => Several(it.Proxy.Upstreams, it.Connect.SidecarService),
            ServiceDefinition it => Several(it.Proxy?.Upstreams, it.Connect?.SidecarService),
            FederationStateRequest { Op: not FederationStateRequest.Delete } it => it.State?.Value,
            FederationState it => it.MeshGateways,
            CheckServiceNode it => Several(it.Service, it.Checks),
            HealthCheck it => it.Definition,
            SystemMetadataRequest { Op: "upsert" } it => it.Entry,
            PreparedQueryRequest { Op: not PreparedQueryOp.Delete } it => it.Query,
            PreparedQuery it => it.Service,
            AclTokenSetRequest it => it.AclToken,
            AclTokenSetEntry it => it.Tokens,
            AclBootstrapEntry it => it.Token,
            AclRoleSetRequest it => it.Role,
            AclRoleSetEntry it => it.Roles,
            AclBindingRuleSetRequest it => it.BindingRule,
            AclBindingRuleSetEntry it => it.BindingRules,
            AclAuthMethodSetRequest it => it.AuthMethod,
            AclAuthMethodSetEntry it => it.AuthMethods,
            IntentionRequest { Op: not IntentionRequest.Delete } it => Several(it.Intention?.Value, it.Mutation),
            IntentionMutation it => it.Value?.Value,
            Intention it => it.Permissions,
            // A deletion stores no field, but Consul crashes on the deletion of an unknown kind too.
            ConfigEntryRequest { Op: ConfigEntryOp.Delete or ConfigEntryOp.DeleteCas, Entry: var it } =>
                ConfigEntry.ForDeletion(it.Kind, it.Name, 0),
            ConfigEntryRequest it => it.Entry,
            ConfigEntry it => ConfigEntryKinds.FindWritable(it.Kind)?.Decode(it),
            ServiceIntentions it => it.Sources,
            IntentionSource it => it.Permissions,
            PermissionRule it => it.Http?.Header,
            MeshConfig it => it.Http,
            ServiceDefaults it => it.EnvoyExtensions,
            ProxyDefaults it => it.EnvoyExtensions,
            ServiceRouter it => it.Routes,
            ServiceRoute it => it.Match?.Http,
            HttpRequestMatch it => it.Header,
            ServiceResolver it => it.Failover?.Values,
            TerminatingGateway it => it.Services,
            JwtProvider it => it.JsonWebKeySet?.Remote,
            ApiGateway it => it.Listeners,
            ApiGatewayListener it => it.Tls.Certificates,
            HttpRoute it => it.Rules,
            HttpRouteRule it => Several(it.Filters, it.Services),
            HttpRouteService it => it.Filters,
            _ => null,
        };

    private static object?[] Several(params object?[] parts) => parts;
}
