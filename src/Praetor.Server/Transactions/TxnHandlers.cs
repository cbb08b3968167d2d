using Praetor.Acl.Authorizer;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;
using Praetor.Model.Versions;
using Praetor.Server.Catalog;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.Server.Sessions;
using Praetor.State;

namespace Praetor.Server.Transactions;

/// <summary>Handles the <c>Txn.*</c> methods, which run several operations atomically.</summary>
internal sealed class TxnHandlers(
    Proposals proposals,
    BlockingQuery queries,
    StateStore store,
    RecordLocks locks,
    LockDelays lockDelays,
    ServerSettings settings,
    TimeProvider time
)
{
    // Agents send at most 128 operations. A limit is needed because reads require no permission, and each can list a
    // whole tree.
    private const int OperationsMax = 1024;

    public void AddTo(MethodTable table)
    {
        table.Add(TxnMethods.Apply, ServedBy.Leader, ApplyAsync);
        table.Add(TxnMethods.Read, ServedBy.UpToDateServer, ReadAsync);
    }

    private async ValueTask<RpcResult<TxnResponse>> ApplyAsync(
        TxnRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        // A read-only transaction may need no permission, so it must not reach the Raft log.
        if (request.Ops?.Any(TxnOp.IsWrite) is not true)
        {
            var read = new TxnReadRequest { Ops = request.Ops, RequireConsistent = true };
            return (await ReadAsync(read, caller, cancellationToken)).TryGet(out var found, out var failure)
                ? new TxnResponse { Results = found.Results, Errors = found.Errors }
                : failure;
        }

        if (!proposals.KnowsLockDelays && request.Ops.Any(static it => it.KV?.Verb == KvOp.Lock))
        {
            return RpcError.NoLeader;
        }

        var (operations, errors) = Prepare(request.Ops ?? [], caller.Permissions);
        if (errors.Count > 0)
        {
            return new TxnResponse { Errors = errors };
        }

        using var hold = await locks.LockAsync(
            operations.SelectMany(ListRecordKeys),
            caller,
            () => Authorize(operations, caller.Permissions)
        );
        return hold.Denial ?? await ProposeAsync(request, operations, caller);
    }

    private static RecordKey[] ListRecordKeys(TxnOp operation) =>
        operation switch
        {
            _ when !TxnOp.IsWrite(operation) => [],
            { KV: not null } => [],
            { Node.Node: { } node } => RecordKey.ForNode(node.Name, node.ID),
            { Service: { } it } => [RecordKey.ForService(it.Node, it.Service.ID)],
            { Check.Check: { } check } => RecordKey.ForCheck(check),
            _ => [],
        };

    private RpcError? Authorize(IReadOnlyList<TxnOp> operations, Authorizer permissions) =>
        Prepare(operations, permissions).Errors is [var first, ..] ? RpcError.FromRejection(first.What) : null;

    private async ValueTask<RpcResult<TxnResponse>> ProposeAsync(
        TxnRequest request,
        IReadOnlyList<TxnOp> operations,
        Caller caller
    )
    {
        var view = store.View();
        if (
            new TxnRepeats(operations, view, new TxnKeys(view, caller.Permissions), caller.Permissions).Excess() is
            { } excess
        )
        {
            return new TxnResponse { Errors = [excess] };
        }

        if (ValidateSize(view, operations) is { } fault)
        {
            return new TxnResponse { Errors = [new TxnError { OpIndex = operations.Count - 1, What = fault }] };
        }

        if (view.ClusterVersion.Version < ClusterVersions.V2 && DependsOnVersion(operations))
        {
            // The state machine would skip an invalid cas and ignore a new lock delay, as older servers do.
            if (!proposals.HasNewestState)
            {
                return RpcError.NoLeader;
            }

            using var trial = store.BeginTrial();
            if (trial.StrictTxn(operations) is { Errors.Count: > 0 } failed)
            {
                return failed;
            }
        }

        // The records stay locked until the log entry is applied, even if the client disconnects.
        var result = await proposals.ProposeTxnAsync(
            request with
            {
                Ops = operations,
            },
            caller.Author,
            CancellationToken.None
        );
        return result.TryGet(out var response, out var error)
            ? response with
            {
                Results = TxnPermissions.Readable(response.Results, caller.Permissions),
            }
            : error;
    }

    /// <summary>
    /// Whether cluster version 2 may reject a transaction that lower versions commit. Only an operation outside of the
    /// KV store can invalidate a session.
    /// </summary>
    private static bool DependsOnVersion(IReadOnlyList<TxnOp> operations) =>
        operations.Any(static it => it.Node?.Verb == TxnVerb.Cas || it.Check?.Verb == TxnVerb.Cas)
        || (operations.Any(static it => it.KV?.Verb == KvOp.Lock) && operations.Any(static it => it.KV is null));

    private static string? ValidateSize(StateView view, IReadOnlyList<TxnOp> operations)
    {
        var services = new List<(string, NodeService)>();
        var checks = new List<HealthCheck>();
        var nodes = new List<Node>();

        // If an operation sets several members, only the first is authorized and applied.
        foreach (var operation in operations.Where(static it => it.KV is null))
        {
            if (operation.Node is { Verb: TxnVerb.Set or TxnVerb.Cas, Node: var node })
            {
                nodes.Add(node);
            }
            else if (operation is { Node: null, Service: { Verb: TxnVerb.Set or TxnVerb.Cas } write })
            {
                services.Add((write.Node, write.Service));
            }
            else if (
                operation is
                { Node: null, Service: null, Check: { Verb: TxnVerb.Set or TxnVerb.Cas, Check: var check } }
            )
            {
                checks.Add(check);
            }
        }

        return CatalogLimits.Validate(view, services, checks, nodes);
    }

    private ValueTask<RpcResult<TxnReadResponse>> ReadAsync(
        TxnReadRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var (operations, errors) = Prepare(request.Ops ?? [], caller.Permissions);
        return errors.Count > 0
            ? ValueTask.FromResult<RpcResult<TxnReadResponse>>(new TxnReadResponse { Errors = errors })
            // A transaction does not wait for changes.
            : queries.RunAsync<TxnReadResponse>(
                request with
                {
                    MinQueryIndex = 0,
                },
                caller,
                (view, _, permissions) => Read(operations, view, permissions),
                cancellationToken
            );
    }

    private static TxnReadResponse Read(IReadOnlyList<TxnOp> operations, StateView view, Authorizer permissions)
    {
        var keys = new TxnKeys(view, permissions);
        if (new TxnRepeats(operations, view, keys, permissions).Excess() is { } excess)
        {
            return new TxnReadResponse { Errors = [excess] };
        }

        var response = view.Txn(operations, keys.Tree);
        var readable = TxnPermissions.Readable(response.Results, permissions);
        return new TxnReadResponse
        {
            Results = readable,
            Errors = response.Errors,
            ResultsFilteredByAcls =
                readable is not null && (keys.HasHidden || readable.Count < response.Results?.Count),
        };
    }

    /// <summary>
    /// Completes the operations, and collects the errors that are known before the proposal: invalid records, missing
    /// permissions and lock delays.
    /// </summary>
    private (IReadOnlyList<TxnOp> Operations, IReadOnlyList<TxnError> Errors) Prepare(
        IReadOnlyList<TxnOp> operations,
        Authorizer permissions
    )
    {
        if (operations.Count > OperationsMax)
        {
            var excess = SizeLimits.Reject(
                $"Transaction contains too many operations ({operations.Count} > {OperationsMax})"
            );
            return ([], [new TxnError { OpIndex = OperationsMax, What = excess }]);
        }

        var needs = new TxnPermissions(permissions, store.View(), settings.Acl);
        var prepared = new List<TxnOp>(operations.Count);
        var errors = new List<TxnError>();
        for (var i = 0; i < operations.Count; i++)
        {
            if (!CatalogRules.Apply(operations[i], settings.Datacenter).TryGet(out var operation, out var rejection))
            {
                errors.Add(new TxnError { OpIndex = i, What = rejection.Text });
            }
            else if (Validate(operation, needs.Authorize(operation, prepared)) is { } fault)
            {
                errors.Add(new TxnError { OpIndex = i, What = fault });
            }
            else
            {
                prepared.Add(SetDeadline(operation));
            }
        }

        return (prepared, errors);
    }

    private string? Validate(TxnOp operation, RpcError? denial) =>
        operation switch
        {
            { KV: { Entry.Key.IsEmpty: true, Verb: not KvOp.DeleteTree } } => "Must provide key",
            _ when denial is not null => denial.Text,
            { KV: { } kv } when KvTtl.Validate(kv.Verb, kv.Entry, kv.Ttl) is { } fault => fault,
            { KV: { Verb: KvOp.Lock, Entry.Key: var key } } when lockDelays.IsDelayed(key) =>
                $"failed to lock key {GoQuote.Quote(key.Span)} due to lock delay",
            _ => null,
        };

    private TxnOp SetDeadline(TxnOp operation) =>
        operation.KV is { } kv && KvTtl.IsUsed(kv.Entry, kv.Ttl)
            ? operation with
            {
                KV = kv with { Entry = KvTtl.SetDeadline(kv.Entry, kv.Ttl, time.GetUtcNow()), Ttl = "" },
            }
            : operation;
}
