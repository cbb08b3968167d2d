using Praetor.Model.Rpc;

namespace Praetor.Model.Keyrings;

/// <summary>The methods for the keys of gossip.</summary>
public static class KeyringMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Has all members of all pools do something with their gossip keys.</summary>
    public static readonly RpcMethod<KeyringRequest, KeyringResponses> Operation = Family.Add<
        KeyringRequest,
        KeyringResponses
    >("Internal.KeyringOperation", MethodTraits.Read);
}
