using Praetor.Foundation.Text;
using Praetor.Model.PeerStreams;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// The status of one peering's stream. It covers all connections of the stream since this server became the leader.
/// </summary>
internal sealed record PeerStreamStatus
{
    // Only the first rejected resource is shown. Rejections above this limit are only logged.
    private const int RejectedMax = 64;

    // As in Consul, a stream that recovers within this time is not reported as unhealthy.
    private static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(2);

    public static PeerStreamStatus None { get; } = new();

    public bool IsConnected { get; init; }

    /// <summary>Whether a stream has ever been open.</summary>
    public bool WasConnected { get; init; }

    /// <summary>
    /// Whether the last stream has ended with an error. False for a dialer that has never reached the acceptor.
    /// </summary>
    public bool IsFailing { get; init; }

    /// <summary>The reason why the stream is down. Empty while it is connected, and before the first attempt.</summary>
    public string Failure { get; init; } = "";

    /// <summary>The time of the first failure since the stream was last open.</summary>
    public DateTimeOffset? FailingSince { get; init; }

    /// <summary>The first NACK that the peer has sent since its last ACK.</summary>
    public DateTimeOffset? RejectedByPeerSince { get; init; }

    /// <summary>
    /// The peer's resources whose latest version this stream has rejected, oldest first. Their previous versions are
    /// still served.
    /// </summary>
    public IReadOnlyList<RejectedResource> Rejected { get; init; } = [];

    /// <summary>
    /// The failure that <c>peering read</c> prints: why there is no stream, or else which update was rejected.
    /// </summary>
    public (string Text, DateTimeOffset? Since) Trouble
    {
        get
        {
            if (!IsConnected)
            {
                return (Failure, FailingSince);
            }

            if (Rejected is [var first, ..])
            {
                return (first.Reason, first.Since);
            }

            return (
                RejectedByPeerSince is null ? "" : "the peer rejected the last update. The leader's log has the reason",
                RejectedByPeerSince
            );
        }
    }

    public IReadOnlyList<string> Imported { get; init; } = [];

    public IReadOnlyList<string> Exported { get; init; } = [];

    public DateTimeOffset? LastHeartbeat { get; init; }

    /// <summary>The last heartbeat or resource.</summary>
    public DateTimeOffset? LastReceive { get; init; }

    /// <summary>When the last resource was sent.</summary>
    public DateTimeOffset? LastSend { get; init; }

    /// <summary>The value of the gauge <c>peering.healthy</c>.</summary>
    public bool IsHealthyAt(DateTimeOffset now) =>
        WasConnected
        && !(
            now - FailingSince > Tolerance
            || now - RejectedByPeerSince > Tolerance
            || Rejected.Any(it => now - it.Since > Tolerance)
        );

    public PeerStreamStatus Connected() =>
        this with
        {
            IsConnected = true,
            WasConnected = true,
            IsFailing = false,
            Failure = "",
            FailingSince = null,
            Rejected = [],
        };

    /// <param name="id">The shortened resource ID.</param>
    /// <param name="reason">Why the resource was rejected, or null if it was applied.</param>
    public PeerStreamStatus RecordResponse(string url, string id, string? reason, DateTimeOffset now)
    {
        var earlier = Rejected.FirstOrDefault(it => it.Url == url && NameCase.Same(it.Id, id));
        if (reason is null)
        {
            return this with { Rejected = [.. Rejected.Where(it => it != earlier)] };
        }

        if (earlier is null && Rejected.Count < RejectedMax)
        {
            return this with { Rejected = [.. Rejected, new(url, id, reason, now)] };
        }

        return this;
    }

    /// <summary>Records the peer's list of exported services, and drops the rejections of unlisted services.</summary>
    public PeerStreamStatus Listed(IReadOnlyList<string> names)
    {
        var listed = Rejected.Count > 0 ? names.ToHashSet(NameCase.Comparer) : [];
        return this with
        {
            Imported = names,
            Rejected =
            [
                .. Rejected.Where(it => it.Url != ResourceUrls.Instances || ExportedInstances.IsKeptBy(listed, it.Id)),
            ],
        };
    }

    /// <summary>Records that a stream has closed or could not be opened.</summary>
    /// <param name="reason">For the operator.</param>
    /// <param name="isError">Whether the peering is shown as failing from now on.</param>
    /// <param name="now">The time.</param>
    public PeerStreamStatus Ended(string reason, bool isError, DateTimeOffset now) =>
        this with
        {
            IsConnected = false,
            IsFailing = IsFailing || isError,
            Failure = reason,
            FailingSince = FailingSince ?? now,
        };
}

internal sealed record RejectedResource(string Url, string Id, string Reason, DateTimeOffset Since);
