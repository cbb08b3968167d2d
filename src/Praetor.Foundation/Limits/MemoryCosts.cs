namespace Praetor.Foundation.Limits;

/// <summary>What the <see cref="MemoryAccount"/> charges, in bytes.</summary>
/// <remarks>
/// Each figure is the measured memory, and most have a margin for the exceptions that closing allocates. The test stage
/// <c>memory</c> compares each figure with the heap. The formula in docs/howto/size-servers.md is derived from them.
/// </remarks>
public static class MemoryCosts
{
    public const int HttpConnection = 13 * 1024;

    /// <summary>Most of this memory belongs to OpenSSL, and counts for the container but not for the heap.</summary>
    public const int HttpsConnection = 48 * 1024;

    /// <summary>
    /// A client's TLS connection to the built-in proxy, including the buffers for one full record. All connections can
    /// receive a record at once, and TLS allocates these buffers before the proxy can charge for them.
    /// </summary>
    public const int TlsDownstream = 80 * 1024;

    /// <summary>What a TLS connection to an upstream needs in addition during its handshake.</summary>
    public const int TlsHandshake = 48 * 1024;

    /// <summary>A yamux or gRPC connection, without its streams.</summary>
    public const int MultiplexedConnection = 48 * 1024;

    /// <summary>Kestrel's objects for an HTTP/2 stream, with ordinary headers.</summary>
    public const int Http2Stream = 10 * 1024;

    /// <summary>The objects for one HTTP header, without its text.</summary>
    public const int HttpHeader = 128;

    /// <summary>An HTTP/2 request in the built-in proxy. An HTTP/1.1 upstream connection costs extra.</summary>
    public const int ProxiedRequest = 24 * 1024;

    public const int RpcStream = 8 * 1024;

    /// <summary>
    /// Any request, with its call to another server. A leader needs a fifth of this, but may become a follower at any
    /// time.
    /// </summary>
    public const int Request = 11 * 1024;

    /// <summary>What a proxy's xDS stream needs in addition to its request, without any upstream.</summary>
    public const int Proxy = 48 * 1024;

    /// <summary>What each proxy needs for each of its clusters, in its xDS stream and in its own listener.</summary>
    public const int ProxyUpstream = 1536;

    /// <summary>
    /// A rendered cluster with its endpoints, its routes and its queries, which the proxies of one service share.
    /// </summary>
    public const int RenderedUpstream = 5 * 1024;
}
