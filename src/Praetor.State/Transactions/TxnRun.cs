using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.Model.Kv;
using Praetor.Model.Transactions;
using Praetor.Model.Versions;

namespace Praetor.State.Transactions;

/// <summary>
/// Runs the operations of one transaction. It tries all of them, so that every error is reported. Any error fails the
/// whole transaction.
/// </summary>
/// <param name="view">The state to read, including the transaction's own writes.</param>
/// <param name="writes">What is written to; null for a transaction that only reads.</param>
internal sealed class TxnRun(StateView view, StateTransaction? writes)
{
    private readonly List<TxnResult> _results = [];
    private readonly List<TxnError> _errors = [];
    private int _operation;

    public StateView View => view;

    /// <summary>What is written to; null for a transaction that only reads.</summary>
    public StateTransaction? Writes => writes;

    /// <summary>Lists the entries for <c>get-tree</c>. If null, all entries with the prefix are returned.</summary>
    public Func<ByteString, IReadOnlyList<DirEntry>>? Tree { get; init; }

    public bool IsAlwaysStrict { get; init; }

    /// <summary>
    /// Whether an invalid <c>cas</c> and an evaded lock delay fail the transaction. Consul and Praetor 1.0.0 commit such
    /// a transaction, and all servers must commit the same changes.
    /// </summary>
    public bool IsStrict => IsAlwaysStrict || view.ClusterVersion.Version >= ClusterVersions.V2;

    /// <summary>Runs all operations. A response with errors has no results, and its writes must be discarded.</summary>
    public TxnResponse Run(IReadOnlyList<TxnOp> operations)
    {
        for (_operation = 0; _operation < operations.Count; _operation++)
        {
            Run(operations[_operation]);
        }

        return _errors.Count > 0 ? new TxnResponse { Errors = _errors } : new TxnResponse { Results = _results };
    }

    public void Add(TxnResult result) => _results.Add(result);

    /// <summary>Records an error for the current operation.</summary>
    public void Fail(string what) => _errors.Add(new TxnError { OpIndex = _operation, What = what });

    public void FailUnknown(string kind, string verb) => Fail($"unknown {kind} verb {GoQuote.Quote(verb)}");

    /// <summary>Returns whether the write succeeded, and records an error if it did not.</summary>
    public bool Check(WriteOutcome outcome, string notDone)
    {
        if (!outcome.IsDone)
        {
            Fail(outcome.Rejection ?? notDone);
        }

        return outcome.IsDone;
    }

    private void Run(TxnOp operation)
    {
        if (operation.KV is { } kv)
        {
            TxnKv.Run(this, kv);
        }
        else if (operation.Node is { } node)
        {
            TxnCatalog.Run(this, node);
        }
        else if (operation.Service is { } service)
        {
            TxnCatalog.Run(this, service);
        }
        else if (operation.Check is { } check)
        {
            TxnCatalog.Run(this, check);
        }
        else if (operation.Session is { } session)
        {
            RunSession(session);
        }
        else
        {
            Fail("no operation specified");
        }
    }

    private void RunSession(TxnSessionOp operation)
    {
        if (operation.Verb == TxnVerb.Delete && writes is not null)
        {
            writes.SessionDestroy(operation.Session.ID);
        }
        else
        {
            FailUnknown("Session", operation.Verb);
        }
    }
}
