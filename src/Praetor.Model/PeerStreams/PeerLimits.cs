using Praetor.Foundation.Limits;
using Praetor.Model.Subscriptions;

namespace Praetor.Model.PeerStreams;

/// <summary>
/// Complements <see cref="SizeLimits.Peers"/>. docs/internals/peering.md says what happens at each limit.
/// </summary>
public static class PeerLimits
{
    /// <summary>Limits the location that a dialer reports: its datacenter, partition, region and zone.</summary>
    public const int RemoteBytesMax = 1024;

    /// <summary>
    /// The result of sending a message above <see cref="SizeLimits.Peers.MessageBytes"/>. Nothing was sent, and the
    /// stream stays open.
    /// </summary>
    public static CallStatus TooLong { get; } = new(CallCode.ResourceExhausted, "the message is too long for a peer");
}
