using Praetor.Model.Rpc;

namespace Praetor.Model.Transactions;

/// <summary>The methods for transactions: <c>Txn.*</c>.</summary>
public static class TxnMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Does all of several operations or none.</summary>
    public static readonly RpcMethod<TxnRequest, TxnResponse> Apply = Family.Add<TxnRequest, TxnResponse>(
        "Txn.Apply",
        MethodTraits.Write
    );

    /// <summary>Does several reads in one go.</summary>
    public static readonly RpcMethod<TxnReadRequest, TxnReadResponse> Read = Family.Add<
        TxnReadRequest,
        TxnReadResponse
    >("Txn.Read", MethodTraits.Read);
}
