using Praetor.Model.Subscriptions;

namespace Praetor.Server.PeerStreams;

/// <summary>Why a stream has ended.</summary>
/// <param name="Status">
/// The status with which an acceptor closes the call. It is OK only if the peering itself has ended.
/// </param>
internal sealed record StreamOutcome(CallStatus Status)
{
    // Limits the texts that a peer controls, because they are logged and displayed.
    private const int TextLengthMax = 700;

    /// <summary>The peering was deleted in this cluster. The session notifies the peer.</summary>
    public static StreamOutcome Deleted { get; } = new(new CallStatus(CallCode.Ok, "the peering was deleted"));

    public static StreamOutcome Terminated { get; } =
        new(new CallStatus(CallCode.Ok, "the peer has terminated the peering"));

    public static StreamOutcome NotLeader { get; } =
        Create(CallCode.FailedPrecondition, "node is not a leader anymore; cannot continue streaming");

    public bool IsError => Status.Code != CallCode.Ok;

    /// <summary>The address that was dialed; empty for an acceptor.</summary>
    public string Address { get; init; } = "";

    /// <summary>Whether the peer has taken part in the stream.</summary>
    public bool WasConnected { get; init; }

    /// <summary>
    /// Whether the peering is shown as failing. As in Consul, a dialer is not failing until it has reached a server.
    /// </summary>
    public bool IsFailing => IsError && (WasConnected || Status.Code != CallCode.Unavailable);

    /// <summary>For the log and for <c>peering read</c>.</summary>
    public string Reason =>
        Printable(Status.Text.Contains(Address, StringComparison.Ordinal) ? Status.Text : $"{Address}: {Status.Text}");

    public static StreamOutcome Create(CallCode code, string text) => new(new CallStatus(code, text));

    /// <summary>The peer or the network has closed the stream.</summary>
    public static StreamOutcome FromPeer(CallStatus status) =>
        status.Code == CallCode.Ok ? Create(CallCode.Unknown, "stream ended unexpectedly") : new(status);

    /// <summary>Truncates an untrusted text, and replaces its control characters and surrogates.</summary>
    public static string Printable(string text) =>
        string.Concat(
            text.Take(TextLengthMax).Select(static it => char.IsControl(it) || char.IsSurrogate(it) ? '?' : it)
        );
}
