namespace Praetor.Foundation.Limits;

/// <summary>A part of the heap limit.</summary>
public readonly record struct MemoryShare(double Percent)
{
    /// <summary>The share of this process's <see cref="HeapLimit"/>.</summary>
    public long Bytes => ToBytes(HeapLimit.Bytes);

    public long ToBytes(long heapBytes) => (long)(heapBytes * Percent / 100);
}

/// <summary>
/// Divides the heap limit. Every bound that depends on the agent's memory is declared here, and
/// <c>MemorySharesTests</c> adds the shares up. See docs/decisions/0012-four-mechanisms-against-overload.md.
/// </summary>
/// <remarks>
/// The shares describe a server whose state is full. As the state gets smaller, <see cref="MemoryAccount"/> lends the
/// shares of the state and of the caches to requests. A restore takes the shares of the caches and of the requests.
/// <see cref="MemoryPressure"/> drops the caches if their share is needed twice.
/// </remarks>
public static class MemoryShares
{
    /// <summary>The default quota of the state.</summary>
    public static readonly MemoryShare State = new(40);

    /// <summary>What essential writes may add to a full state.</summary>
    public static readonly MemoryShare StateReserve = new(4);

    public static readonly MemoryShare Requests = new(22);

    /// <summary>Data that the agent can drop and make again.</summary>
    public static readonly MemoryShare Caches = new(22);

    /// <summary>Raft entries that are not yet stored and applied.</summary>
    public static readonly MemoryShare RaftLog = new(4);

    /// <summary>The objects of an idle agent, including the members of its gossip pools.</summary>
    public static readonly MemoryShare Runtime = new(8);

    /// <summary>The parts of <see cref="Caches"/>. Tokens and certificates count with their usual sizes.</summary>
    public static class OfCaches
    {
        public static readonly MemoryShare Responses = new(6);
        public static readonly MemoryShare ChangeStreamHistory = new(6);
        public static readonly MemoryShare Encodings = new(6);
        public static readonly MemoryShare Tokens = new(2);
        public static readonly MemoryShare LeafCertificates = new(2);
    }

    /// <summary>The parts of <see cref="Requests"/> that connections and blocking queries cannot take.</summary>
    public static class OfRequests
    {
        /// <summary>For small requests while the account is full.</summary>
        public static readonly MemoryShare Reserves = new(4);

        /// <summary>For large requests and responses.</summary>
        public static readonly MemoryShare BuffersMin = new(6);
    }

    /// <summary>
    /// Upper bounds that reserve nothing. Buffers and connections have budgets, and only the memory pressure sees the
    /// others.
    /// </summary>
    public static class Ceilings
    {
        /// <summary>All large requests and responses in flight.</summary>
        public static readonly MemoryShare Buffers = new(60);

        public static readonly MemoryShare AnonymousBuffers = new(6);

        /// <summary>What HTTP connections may hold outside of admitted requests while the account is full.</summary>
        public static readonly MemoryShare ConnectionsMin = new(6);

        /// <summary>
        /// The HTTP connections of the built-in proxy, with their requests. A burst can take two and a half times this
        /// share, because the heap cannot use the memory that OpenSSL has freed, and garbage is collected late.
        /// </summary>
        public static readonly MemoryShare ProxyConnections = new(40);

        /// <summary>The views of services that a client agent keeps between two queries.</summary>
        public static readonly MemoryShare UnusedViews = new(16);

        /// <summary>The events that the slowest subscribers of services have not read. Usually there are none.</summary>
        public static readonly MemoryShare ServiceFeeds = new(6);

        /// <summary>What the subscribers of lists have seen.</summary>
        public static readonly MemoryShare SubscribedLists = new(12);

        /// <summary>The gossip messages that are still arriving in one direction. One can have 20 MiB.</summary>
        public static readonly MemoryShare GossipStreams = new(12.5);

        /// <summary>The leader's history of the calls between services.</summary>
        public static readonly MemoryShare TrafficHistory = new(4);

        /// <summary>One message of a subscription.</summary>
        public static readonly MemoryShare EventBatch = new(4);

        /// <summary>One health response that many watchers share, in msgpack.</summary>
        public static readonly MemoryShare SharedResponse = new(0.2);
    }
}
