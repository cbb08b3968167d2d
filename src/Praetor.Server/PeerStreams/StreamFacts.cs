namespace Praetor.Server.PeerStreams;

/// <summary>The status of one peering's stream, over all its connections in this server's term.</summary>
internal sealed record StreamFacts
{
    // As in Consul: a stream that is back within this time was never unhealthy.
    private static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(2);

    public static StreamFacts None { get; } = new();

    public bool IsConnected { get; init; }

    /// <summary>Whether a stream has ever been open.</summary>
    public bool WasConnected { get; init; }

    /// <summary>Whether the last stream has ended with an error. False for a dialer that has never reached the acceptor.</summary>
    public bool IsFailing { get; init; }

    /// <summary>Why there is no stream; empty while there is one, and before the first attempt.</summary>
    public string Failure { get; init; } = "";

    /// <summary>The first of the failures since the last open stream.</summary>
    public DateTimeOffset? FailingSince { get; init; }

    /// <summary>The first NACK that the peer has sent since its last ACK.</summary>
    public DateTimeOffset? RefusedSince { get; init; }

    /// <summary>The first resource of the peer that was refused since the last one that was applied.</summary>
    public DateTimeOffset? RefusingSince { get; init; }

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
        && !(now - FailingSince > Tolerance || now - RefusedSince > Tolerance || now - RefusingSince > Tolerance);

    public StreamFacts Connected() =>
        this with
        {
            IsConnected = true,
            WasConnected = true,
            IsFailing = false,
            Failure = "",
            FailingSince = null,
        };

    /// <summary>A stream has ended or could not be opened.</summary>
    /// <param name="reason">For the operator.</param>
    /// <param name="isError">Whether the peering is shown as failing from now on.</param>
    /// <param name="now">The time.</param>
    public StreamFacts Ended(string reason, bool isError, DateTimeOffset now) =>
        this with
        {
            IsConnected = false,
            IsFailing = IsFailing || isError,
            Failure = reason,
            FailingSince = FailingSince ?? now,
        };
}
