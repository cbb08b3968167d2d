using Praetor.Foundation.Limits;

namespace Praetor.Rpc.Calls;

/// <summary>
/// The size and time limits of RPC messages. Consul has no size limits, but no legitimate message comes near these.
/// </summary>
public static class CallLimits
{
    /// <summary>A header holds a number and a method's name, or an error.</summary>
    public const int HeaderBytesMax = 1024 * 1024;

    /// <summary>The largest commands are some MiB.</summary>
    public const int RequestBytesMax = SizeLimits.Requests.RpcBytes;

    /// <summary>
    /// Limits both the header and the request of a client without a certificate
    /// (<see cref="Port.ConnectionKind.TlsInsecure"/>). A signing request and a JWT together have a few kilobytes.
    /// </summary>
    public const int FirstCallBytesMax = 64 * 1024;

    /// <summary>
    /// The response timeout for a client without a certificate. Its call may wait for an election, an identity provider
    /// and Vault.
    /// </summary>
    public static readonly TimeSpan FirstResponseTimeMax = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Limits a request for an unknown method, which is read only so that the client receives the error.
    /// </summary>
    public const int SkippedRequestBytesMax = 1024 * 1024;

    // A link of half a megabit.
    private const int ReplyBytesPerSecondMin = 64 * 1024;

    /// <summary>Longer error texts are truncated, because some errors repeat the client's input.</summary>
    public const int ErrorLengthMax = 4 * 1024;

    /// <summary>
    /// A buffer, request or reply of this size claims no memory from the fair queue. Nearly all are smaller.
    /// </summary>
    public const int UnchargedBytesMax = 16 * 1024;

    /// <summary>
    /// A received reply of this size claims no memory. Few such streams are idle, so each may keep a larger buffer.
    /// </summary>
    public const int ReceivedUnchargedBytesMax = 64 * 1024;

    /// <summary>
    /// A request with a larger memory estimate needs a permission check before it is decoded. The limit is several
    /// times the largest KV value.
    /// </summary>
    public const int WithoutPermissionsBytesMax = 4 * 1024 * 1024;

    /// <summary>
    /// How long a header or a request may take once it has begun to arrive. By default, clients time out after twice
    /// this time.
    /// </summary>
    public static readonly TimeSpan ArrivalTimeMax = TimeSpan.FromSeconds(30);

    /// <summary>Large enough for a list of all KV entries with their values.</summary>
    public const int ReplyBytesMax = 1024 * 1024 * 1024;

    /// <summary>How long a caller may take to read a reply of so many bytes.</summary>
    public static TimeSpan ComputeReadTimeout(int length) =>
        ArrivalTimeMax + TimeSpan.FromSeconds(length / ReplyBytesPerSecondMin);
}
