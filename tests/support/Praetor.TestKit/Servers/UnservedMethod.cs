using Praetor.Model.Rpc;

namespace Praetor.TestKit.Servers;

/// <summary>An RPC method that no server has, as a newer client might call one.</summary>
public static class UnservedMethod
{
    public static readonly RpcMethod<EmptyRequest, EmptyRequest> Instance = new MethodFamily().Add<
        EmptyRequest,
        EmptyRequest
    >("Catalog.None", MethodTraits.Write);
}
