using Praetor.Foundation.Limits;
using Praetor.Model.Subscriptions;

namespace Praetor.Model.PeerStreams;

/// <summary>
/// Complements <see cref="SizeLimits.Peers"/>. docs/internals/peering.md says what happens at each limit.
/// </summary>
public static class PeerLimits
{
    /// <summary>What a dialer says of its place: a datacenter, a partition, a region and a zone.</summary>
    public const int RemoteBytesMax = 1024;

    /// <summary>
    /// The result of sending a message above <see cref="SizeLimits.Peers.MessageBytes"/>. Nothing was sent, and the
    /// stream goes on.
    /// </summary>
    public static CallStatus TooLong { get; } = new(CallCode.ResourceExhausted, "the message is too long for a peer");
}
