using Praetor.Model.Rpc;

namespace Praetor.Model.Chains;

/// <summary>The methods for discovery chains: <c>DiscoveryChain.*</c>.</summary>
public static class DiscoveryChainMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Returns the discovery chain of a service.</summary>
    public static readonly RpcMethod<DiscoveryChainRequest, DiscoveryChainReply> Get = Family.Add<
        DiscoveryChainRequest,
        DiscoveryChainReply
    >("DiscoveryChain.Get", MethodTraits.Read);
}
