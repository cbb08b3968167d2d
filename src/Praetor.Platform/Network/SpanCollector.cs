namespace Praetor.Platform.Network;

/// <summary>Where and how an OpenTelemetry collector accepts spans.</summary>
/// <param name="Address">The URL for traces. With gRPC, only its scheme, host and port count.</param>
public sealed record SpanCollector(Uri Address)
{
    /// <summary>Whether the protocol is gRPC. Otherwise it is protobuf over HTTP.</summary>
    public bool UsesGrpc { get; init; }

    /// <summary>The headers of each request, as <c>name=value,name=value</c>; null for none. They are secret.</summary>
    public string? Headers { get; init; }
}
