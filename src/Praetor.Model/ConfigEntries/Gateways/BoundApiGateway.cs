using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>The entry <c>bound-api-gateway</c>: what the controller has bound to the gateway of the same name.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record BoundApiGateway : ConfigEntryRecord, IConfigEntryRecord<BoundApiGateway>
{
    /// <summary>Why no client can write or delete such an entry, in Consul's words.</summary>
    public const string OnlyByController = "Permission denied: only writeable by controller";

    public string Kind { get; init; } = ConfigEntryKinds.BoundApiGateway;

    public string Name { get; init; } = "";

    /// <summary>In the order of the gateway's listeners.</summary>
    public IReadOnlyList<BoundListener>? Listeners { get; init; }

    /// <summary>The bound routes, by the service that they lead to.</summary>
    [WireField(Codec = nameof(BoundServicesCodec))]
    public IReadOnlyDictionary<string, IReadOnlyList<EntryReference>?>? Services { get; init; }

    public BoundApiGateway Normalize() => this;

    public string? Fault() => OnlyByController;
}

/// <summary>The routes that are bound to a listener, and those of its certificates that exist.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record BoundListener
{
    public string Name { get; init; } = "";

    public IReadOnlyList<EntryReference>? Routes { get; init; }

    public IReadOnlyList<EntryReference>? Certificates { get; init; }
}
