namespace Praetor.Gossip.Wire;

/// <summary>Limits on data from peers. Oversized data is rejected as <see cref="GossipFault.TooLarge"/>.</summary>
internal static class GossipLimits
{
    /// <summary>The largest payload of a UDP datagram over IPv4.</summary>
    public const int PacketBytesMax = 65_507;

    /// <summary>
    /// The largest decompressed size of a packet. Senders fill packets up to 1,400 bytes before they compress, and
    /// jumbo settings stay under a datagram.
    /// </summary>
    public const int PacketInflatedMax = 65_535;

    /// <summary>
    /// The maximum size of an encrypted or compressed stream message. It is memberlist's limit on remote state.
    /// </summary>
    public const int StreamBytesMax = 20 * 1024 * 1024;

    /// <summary>
    /// The largest decompressed size of a stream's message: a push/pull of 10,000 nodes is about 4 MB, and recent
    /// events are up to 8 MiB.
    /// </summary>
    public const int StreamInflatedMax = 24 * 1024 * 1024;

    /// <summary>
    /// The maximum number of nodes in a push/pull. It is five times the size of the largest known pools, and fits into
    /// a stream.
    /// </summary>
    public const int PushPullNodesMax = 50_000;

    /// <summary>The maximum size of a node's metadata, which holds Serf's tags.</summary>
    public const int MetaBytesMax = 512;

    /// <summary>
    /// The maximum length of a node name, in characters. Consul's names are DNS labels, and Serf allows 128 characters.
    /// </summary>
    public const int NameLengthMax = 512;

    /// <summary>A label's length, which is one byte on the wire.</summary>
    public const int LabelBytesMax = 255;

    /// <summary>Parts of a compound packet: the count is one byte.</summary>
    public const int CompoundPartsMax = 255;
}
