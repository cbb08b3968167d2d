using Praetor.Model.Rpc;

namespace Praetor.Model.Keyrings;

/// <summary>The methods for gossip encryption keys.</summary>
public static class KeyringMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Runs a keyring operation on all members of all gossip pools.</summary>
    public static readonly RpcMethod<KeyringRequest, KeyringResponses> Operation = Family.Add<
        KeyringRequest,
        KeyringResponses
    >("Internal.KeyringOperation", MethodTraits.Read);
}
