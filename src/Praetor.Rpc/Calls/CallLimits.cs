namespace Praetor.Rpc.Calls;

/// <summary>How long messages may be. Consul has no limits; no legitimate message comes near these.</summary>
internal static class CallLimits
{
    /// <summary>A header holds a number and a method's name, or an error.</summary>
    public const int HeaderBytesMax = 1024 * 1024;

    /// <summary>The largest commands are some MiB.</summary>
    public const int RequestBytesMax = 64 * 1024 * 1024;

    /// <summary>
    /// A request of an unknown method, which is read only so that the client receives the error. Clients without a certificate can
    /// send one too (<see cref="Port.ConnectionKind.TlsInsecure"/>), and must not fill the memory.
    /// </summary>
    public const int SkippedRequestBytesMax = 1024 * 1024;

    /// <summary>
    /// What the requests of all connections may hold together, from their first byte until they are answered. One client gets half of it:
    /// the largest request, or the largest values of nearly 200 writes at once.
    /// </summary>
    public const long HeldBytesMax = 384 * 1024 * 1024;

    /// <summary>A buffer or request of this size is outside of that budget. Nearly all are smaller.</summary>
    public const int FreeBytes = 16 * 1024;

    /// <summary>A request that is estimated to take more is decoded only for a token that may write. Several times the largest value.</summary>
    public const int WithoutRightsBytesMax = 4 * 1024 * 1024;

    /// <summary>For a header or a request that has begun to arrive. Callers give up after twice this time by default.</summary>
    public static readonly TimeSpan ArrivalTimeMax = TimeSpan.FromSeconds(30);

    /// <summary>A list of all keys with their values.</summary>
    public const int ReplyBytesMax = 1024 * 1024 * 1024;
}
