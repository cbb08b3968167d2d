using Praetor.Model.Rpc;

namespace Praetor.Acl.Jwt;

/// <summary>
/// A configuration or a credential is invalid, or the identity provider is unavailable. Login RPCs send the message to
/// unauthenticated clients, so it must never contain a secret or a provider's response body.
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

    /// <summary>Returns this exception with a context prefix added to its message.</summary>
    public AuthMethodException In(string context) => new($"{context}: {Message}") { IsTemporary = IsTemporary };
}
