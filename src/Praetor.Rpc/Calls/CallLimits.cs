using Praetor.Foundation.Limits;

namespace Praetor.Rpc.Calls;

/// <summary>How long messages may be. Consul has no limits; no legitimate message comes near these.</summary>
public static class CallLimits
{
    /// <summary>A header holds a number and a method's name, or an error.</summary>
    public const int HeaderBytesMax = 1024 * 1024;

    /// <summary>The largest commands are some MiB.</summary>
    public const int RequestBytesMax = SizeLimits.Requests.RpcBytes;

    /// <summary>
    /// Header and request of a client without a certificate (<see cref="Port.ConnectionKind.TlsInsecure"/>), each. A
    /// signing request and a JWT have some kilobytes together.
    /// </summary>
    public const int FirstCallBytesMax = 64 * 1024;

    /// <summary>
    /// For the answer to such a call, which may wait for an election, an identity provider and Vault.
    /// </summary>
    public static readonly TimeSpan FirstResponseTimeMax = TimeSpan.FromSeconds(30);

    /// <summary>A request of an unknown method, which is read only so that the client receives the error.</summary>
    public const int SkippedRequestBytesMax = 1024 * 1024;

    // A link of half a megabit.
    private const int ReplyBytesPerSecondMin = 64 * 1024;

    /// <summary>A longer text of an error is cut. Some repeat what the caller has sent.</summary>
    public const int ErrorLengthMax = 4 * 1024;

    /// <summary>
    /// A buffer, request or reply of this size claims no memory from the fair queue. Nearly all are smaller.
    /// </summary>
    public const int FreeBytes = 16 * 1024;

    /// <summary>
    /// The same for a reply that is received. Few such streams are idle, so each may keep a larger buffer.
    /// </summary>
    public const int ReceivedFreeBytes = 64 * 1024;

    /// <summary>
    /// A request that is estimated to take more is decoded only for a token that may write. Several times the largest
    /// value.
    /// </summary>
    public const int WithoutPermissionsBytesMax = 4 * 1024 * 1024;

    /// <summary>
    /// For a header or a request that has begun to arrive. Callers give up after twice this time by default.
    /// </summary>
    public static readonly TimeSpan ArrivalTimeMax = TimeSpan.FromSeconds(30);

    /// <summary>A list of all keys with their values.</summary>
    public const int ReplyBytesMax = 1024 * 1024 * 1024;

    /// <summary>How long a caller may take to read a reply of so many bytes.</summary>
    public static TimeSpan TakingTimeMax(int length) =>
        ArrivalTimeMax + TimeSpan.FromSeconds(length / ReplyBytesPerSecondMin);
}
