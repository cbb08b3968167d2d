using Praetor.Model.Rpc;

namespace Praetor.Model.Transactions;

/// <summary>The methods for transactions: <c>Txn.*</c>.</summary>
public static class TxnMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Applies several operations atomically.</summary>
    public static readonly RpcMethod<TxnRequest, TxnResponse> Apply = Family.Add<TxnRequest, TxnResponse>(
        "Txn.Apply",
        MethodTraits.Write
    );

    /// <summary>Runs a read-only transaction.</summary>
    public static readonly RpcMethod<TxnReadRequest, TxnReadResponse> Read = Family.Add<
        TxnReadRequest,
        TxnReadResponse
    >("Txn.Read", MethodTraits.Read);
}
