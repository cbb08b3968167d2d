using Praetor.Foundation.Wire;
using Praetor.Model.Kv;

namespace Praetor.Model.Transactions;

/// <summary>One operation: exactly one of the members is set.</summary>
[WireRecord]
public sealed partial record TxnOp
{
    public TxnKvOp? KV { get; init; }

    public TxnNodeOp? Node { get; init; }

    public TxnServiceOp? Service { get; init; }

    public TxnCheckOp? Check { get; init; }

    /// <summary>An operation on a session. Only servers send it.</summary>
    public TxnSessionOp? Session { get; init; }

    /// <summary>An operation on an intention. No client sends it any more.</summary>
    public object? Intention { get; init; }

    /// <summary>Whether the operation may change the state. Each such operation needs a write permission.</summary>
    public static bool IsWrite(TxnOp operation) =>
        operation switch
        {
            { KV: { } kv } => kv.Verb
                is KvOp.Set
                    or KvOp.Cas
                    or KvOp.Delete
                    or KvOp.DeleteCas
                    or KvOp.DeleteTree
                    or KvOp.Lock
                    or KvOp.Unlock,
            { Node: { } node } => node.Verb != TxnVerb.Get,
            { Service: { } service } => service.Verb != TxnVerb.Get,
            { Check: { } check } => check.Verb != TxnVerb.Get,
            _ => operation.Session is not null,
        };
}
