using System.Diagnostics.Metrics;
using Praetor.Foundation.Diagnostics;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Kv;
using Praetor.Model.Mesh;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.Model.Transactions;

namespace Praetor.Server.Requests;

/// <summary>
/// Measures the duration of the RPC methods for which Consul has a metric. Other methods have no overhead.
/// </summary>
internal sealed class MethodMetrics(Meter meter, TimeProvider time)
{
    private static readonly SortedList<string, (string Metric, string Description)> Measured = new(
        StringComparer.Ordinal
    )
    {
        [AclMethods.AuthMethodSet.Name] = ("acl.authmethod.upsert", "How long it took to write an auth method"),
        [AclMethods.AuthMethodDelete.Name] = ("acl.authmethod.delete", "How long it took to delete an auth method"),
        [AclMethods.BindingRuleSet.Name] = ("acl.bindingrule.upsert", "How long it took to write a binding rule"),
        [AclMethods.BindingRuleDelete.Name] = ("acl.bindingrule.delete", "How long it took to delete a binding rule"),
        [AclMethods.Login.Name] = ("acl.login", "How long it took to log in with a bearer token"),
        [AclMethods.Logout.Name] = ("acl.logout", "How long it took to log out"),
        [AclMethods.PolicySet.Name] = ("acl.policy.upsert", "How long it took to write an ACL policy"),
        [AclMethods.PolicyDelete.Name] = ("acl.policy.delete", "How long it took to delete an ACL policy"),
        [AclMethods.RoleSet.Name] = ("acl.role.upsert", "How long it took to write an ACL role"),
        [AclMethods.RoleDelete.Name] = ("acl.role.delete", "How long it took to delete an ACL role"),
        [AclMethods.TokenSet.Name] = ("acl.token.upsert", "How long it took to write an ACL token"),
        [AclMethods.TokenDelete.Name] = ("acl.token.delete", "How long it took to delete an ACL token"),
        [AclMethods.TokenClone.Name] = ("acl.token.clone", "How long it took to clone an ACL token"),
        [CatalogMethods.Register.Name] = ("catalog.register", "How long it took to register a node, service or check"),
        [CatalogMethods.Deregister.Name] = (
            "catalog.deregister",
            "How long it took to deregister a node, service or check"
        ),
        [ConfigEntryMethods.Apply.Name] = ("config_entry.apply", "How long it took to write a config entry"),
        [ConfigEntryMethods.Delete.Name] = ("config_entry.delete", "How long it took to delete a config entry"),
        [ConfigEntryMethods.Get.Name] = ("config_entry.get", "How long it took to read a config entry"),
        [ConfigEntryMethods.List.Name] = (
            "config_entry.list",
            "How long it took to list the config entries of one kind"
        ),
        [ConfigEntryMethods.ListAll.Name] = (
            "config_entry.listAll",
            "How long it took to list the config entries of all kinds"
        ),
        [ConfigEntryMethods.ResolveServiceConfig.Name] = (
            "config_entry.resolve_service_config",
            "How long it took to resolve a service's configuration from config entries"
        ),
        [FederationMethods.Apply.Name] = ("federation_state.apply", "How long it took to write a federation state"),
        [FederationMethods.Get.Name] = ("federation_state.get", "How long it took to read a federation state"),
        [FederationMethods.List.Name] = ("federation_state.list", "How long it took to list the federation states"),
        [FederationMethods.ListMeshGateways.Name] = (
            "federation_state.list_mesh_gateways",
            "How long it took to list the mesh gateways in the federation states"
        ),
        [IntentionMethods.Apply.Name] = ("intention.apply", "How long a change of an intention took"),
        [KvMethods.Apply.Name] = ("kvs.apply", "How long it took to write a KV entry"),
        [PreparedQueryMethods.Apply.Name] = ("prepared-query.apply", "How long a change of a prepared query took"),
        [PreparedQueryMethods.Execute.Name] = ("prepared-query.execute", "How long a prepared query took"),
        [PreparedQueryMethods.ExecuteRemote.Name] = (
            "prepared-query.execute_remote",
            "How long it took to execute a prepared query for another datacenter"
        ),
        [PreparedQueryMethods.Explain.Name] = (
            "prepared-query.explain",
            "How long it took to explain a prepared query"
        ),
        [SessionMethods.Apply.Name] = ("session.apply", "How long it took to create or destroy a session"),
        [SessionMethods.Renew.Name] = ("session.renew", "How long it took to renew a session"),
        [TxnMethods.Apply.Name] = ("txn.apply", "How long it took to apply a transaction with writes"),
        [TxnMethods.Read.Name] = ("txn.read", "How long it took to run a read-only transaction"),
    };

    /// <summary>Wraps the handler in a timer if the method has a metric.</summary>
    public ServerMethod<TRequest, TReply> Measure<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        ServerMethod<TRequest, TReply> run
    )
    {
        if (!Measured.TryGetValue(method.Name, out var measured))
        {
            return run;
        }

        var duration = meter.CreateHistogram<double>(measured.Metric, "s", measured.Description);
        return async (request, caller, cancellationToken) =>
        {
            using (new TimedSection(duration, time))
            {
                return await run(request, caller, cancellationToken);
            }
        };
    }
}
