using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>The entry <c>tcp-route</c>: the service to which the TCP listeners of an api gateway lead.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record TcpRoute : ConfigEntryRecord, IConfigEntryRecord<TcpRoute>, IGatewayRoute
{
    public string Kind { get; init; } = ConfigEntryKinds.TcpRoute;

    public string Name { get; init; } = "";

    /// <summary>The gateways to which the route binds itself.</summary>
    public IReadOnlyList<EntryReference>? Parents { get; init; }

    /// <summary>The service that gets the connections; Consul allows at most one.</summary>
    public IReadOnlyList<ServiceName>? Services { get; init; }

    public EntryStatus Status { get; init; } = EntryStatus.Empty;

    public IEnumerable<string> ServiceNames() => (Services ?? []).Select(static it => it.Name);

    public TcpRoute Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.TcpRoute,
            Parents = EntryReference.WithKind(Parents, ConfigEntryKinds.ApiGateway),
        };

    public string? Fault() => RouteRules.FaultOf(this);
}
