using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;
using Praetor.Server.Catalog;
using Praetor.Server.Sessions;
using Praetor.State;

namespace Praetor.Server.Transactions;

/// <summary>
/// Checks the ACL permissions for the operations of one transaction. An operation needs the same permission as outside
/// of a transaction. An operation that only gets records needs no permission, and its results are filtered.
/// </summary>
internal sealed class TxnPermissions(Authorizer permissions, StateView view, AclSettings acl)
{
    private readonly CatalogWritePermissions _catalog = new(permissions, view);

    /// <summary>Why the operation is denied; null if it is allowed.</summary>
    /// <param name="operation">The operation, completed by <see cref="CatalogRules"/>.</param>
    /// <param name="earlier">The allowed operations before it, which may register the service of a check.</param>
    public RpcError? Authorize(TxnOp operation, IReadOnlyList<TxnOp> earlier) =>
        // An operation may set several members, so check them in the same order as the state store.
        operation switch
        {
            _ when permissions.AllowsEverything => null,
            { KV: { } kv } => Authorize(kv),
            { Node: { } it } => it.Verb == TxnVerb.Get ? null : _catalog.WriteNode(it.Node),
            { Service: { } it } => it.Verb == TxnVerb.Get ? null : _catalog.WriteService(it.Node, it.Service),
            { Check: { } it } => it.Verb == TxnVerb.Get
                ? null
                : _catalog.WriteCheck(it.Check, FindService(it.Check, earlier)),
            { Session.Session: { } session } => permissions.RequireSessionWrite(
                view,
                view.SessionGet(null, session.ID).Value ?? session with { Teams = null }
            ),
            _ => null,
        };

    /// <summary>The results that the caller may read.</summary>
    public static IReadOnlyList<TxnResult>? Readable(IReadOnlyList<TxnResult>? results, Authorizer permissions) =>
        results is null ? null : permissions.Readable(results, CanRead);

    private RpcError? Authorize(TxnKvOp operation) =>
        operation.Verb switch
        {
            KvOp.Get or KvOp.GetOrEmpty => null,
            KvOp.GetTree => permissions.RequireKeyList(operation.Entry.Key.Span, acl),
            KvOp.DeleteTree => permissions.RequireTreeWrite(operation.Entry.Key.Span),
            KvOp.CheckIndex or KvOp.CheckSession => permissions.Require(
                AclResource.Key,
                AclAccess.Read,
                operation.Entry.Key.Span
            ),
            _ => permissions.Require(AclResource.Key, AclAccess.Write, operation.Entry.Key.Span),
        };

    private static NodeService? FindService(HealthCheck check, IReadOnlyList<TxnOp> earlier) =>
        earlier
            .Select(static it => it is { KV: null, Node: null } ? it.Service : null)
            .LastOrDefault(it =>
                it is { Verb: TxnVerb.Set or TxnVerb.Cas } && it.Node == check.Node && it.Service.ID == check.ServiceID
            )
            ?.Service;

    private static bool CanRead(Authorizer permissions, TxnResult result) =>
        result switch
        {
            { KV: { } entry } => permissions.Allows(AclResource.Key, AclAccess.Read, entry.Key.Span),
            { Node: { } node } => permissions.CanRead(node),
            { Service: { } service } => permissions.CanRead(service),
            { Check: { ServiceID.Length: > 0 } check } => permissions.CanRead(
                AclResource.Service,
                check.ServiceName,
                check.PeerName
            ),
            { Check: { } check } => permissions.CanRead(AclResource.Node, check.Node, check.PeerName),
            _ => false,
        };
}
