using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>
/// The <c>bound-api-gateway</c> config entry lists what the controller has bound to the gateway of the same name.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record BoundApiGateway : ConfigEntryRecord, IConfigEntryRecord<BoundApiGateway>
{
    /// <summary>Consul's error text for a client that tries to write or delete this kind.</summary>
    public const string OnlyByController = "Permission denied: only writeable by controller";

    /// <summary>The kind must be <c>bound-api-gateway</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.BoundApiGateway;

    /// <summary>The name of the <c>api-gateway</c> config entry that this config entry describes.</summary>
    public string Name { get; init; } = "";

    /// <summary>The routes and certificates of each listener, in the order of the gateway's listeners.</summary>
    public IReadOnlyList<BoundListener>? Listeners { get; init; }

    /// <summary>Maps the name of each service to the bound routes that lead to the service.</summary>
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
    /// <summary>The name of the gateway's listener.</summary>
    public string Name { get; init; } = "";

    /// <summary>The routes that are bound to the listener.</summary>
    public IReadOnlyList<EntryReference>? Routes { get; init; }

    /// <summary>The listener's certificates whose config entries exist.</summary>
    public IReadOnlyList<EntryReference>? Certificates { get; init; }
}
