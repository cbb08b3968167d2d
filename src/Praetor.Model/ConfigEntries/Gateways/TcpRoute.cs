using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>The <c>tcp-route</c> config entry routes an API gateway's TCP listeners to a service.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record TcpRoute : ConfigEntryRecord, IConfigEntryRecord<TcpRoute>, IGatewayRoute
{
    /// <summary>The kind must be <c>tcp-route</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.TcpRoute;

    /// <inheritdoc cref="HttpRoute.Name"/>
    public string Name { get; init; } = "";

    /// <inheritdoc cref="HttpRoute.Parents"/>
    public IReadOnlyList<EntryReference>? Parents { get; init; }

    /// <summary>The service that receives the connections. The list can have only one item.</summary>
    public IReadOnlyList<ServiceName>? Services { get; init; }

    /// <inheritdoc cref="HttpRoute.Status"/>
    public EntryStatus Status { get; init; } = EntryStatus.Empty;

    public IEnumerable<string> ServiceNames() => (Services ?? []).Select(static it => it.Name);

    public TcpRoute Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.TcpRoute,
            Parents = EntryReference.WithKind(Parents, ConfigEntryKinds.ApiGateway),
        };

    public string? Fault() => RouteRules.Validate(this);
}
