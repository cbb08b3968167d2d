using Praetor.Model.Rpc;

namespace Praetor.Acl.Jwt;

/// <summary>
/// A configuration or a credential is refused, or the identity provider cannot be asked. The RPC methods of logins send
/// the message to callers who have no token, so it never holds a secret or the body of a provider's answer.
/// </summary>
public sealed class AuthMethodException(string message) : Exception(message)
{
    /// <summary>Whether the identity provider was unavailable, so that the same request may succeed later.</summary>
    public bool IsTemporary { get; init; }

    public RpcError ToError() => new(IsTemporary ? RpcErrorCode.NotReady : RpcErrorCode.Invalid, Message);

    public static void ThrowIf(bool condition, string message)
    {
        if (condition)
        {
            throw new AuthMethodException(message);
        }
    }

    /// <summary>This failure, after a text that says what was being done.</summary>
    public AuthMethodException In(string context) => new($"{context}: {Message}") { IsTemporary = IsTemporary };
}
