using System.Globalization;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// The <c>exported-services</c> config entry lists the services that peers may use. There is only one, named
/// <c>default</c>.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ExportedServices : ConfigEntryRecord, IConfigEntryRecord<ExportedServices>
{
    /// <summary>The only name that such an entry can have.</summary>
    public const string Default = "default";

    /// <summary>The kind must be <c>exported-services</c>. This field is required.</summary>
    /// <remarks>Consul has this field only in JSON.</remarks>
    [WireField(Ignore = true)]
    public string Kind { get; init; } = ConfigEntryKinds.ExportedServices;

    /// <summary>The name must be <c>default</c>. This field is required.</summary>
    public string Name { get; init; } = "";

    /// <summary>The services that cluster peers may discover and call.</summary>
    public IReadOnlyList<ExportedService>? Services { get; init; }

    /// <summary>Returns a copy in which each sameness group is replaced by its peers.</summary>
    /// <param name="groupOf">Finds a group by its name; null if there is none.</param>
    public ExportedServices WithGroupsExpanded(Func<string, SamenessGroup?> groupOf)
    {
        return !SamenessGroups().Any()
            ? this
            : this with
            {
                Services = Services
                    ?.Select(it => it with { Consumers = [.. (it.Consumers ?? []).SelectMany(ExpandGroup).Distinct()] })
                    .ToList(),
            };

        IEnumerable<ServiceConsumer> ExpandGroup(ServiceConsumer consumer) =>
            consumer.SamenessGroup.Length == 0
                ? [consumer]
                : (groupOf(consumer.SamenessGroup)?.Clusters() ?? [])
                    .Where(static peer => peer.Length > 0)
                    .Select(static peer => new ServiceConsumer { Peer = peer });
    }

    /// <summary>The names of the groups among the consumers.</summary>
    public IEnumerable<string> SamenessGroups() =>
        (Services ?? [])
            .SelectMany(static it => it.Consumers ?? [])
            .Select(static it => it.SamenessGroup)
            .Where(static name => name.Length > 0);

    /// <inheritdoc/>
    public ExportedServices Normalize() =>
        this with
        {
            Services = Services?.Select(static it => it with { Namespace = "" }).ToList(),
        };

    /// <inheritdoc/>
    public string? Fault()
    {
        if (Name != Default)
        {
            return $"exported-services Name must be {GoQuote.Quote(Default)}";
        }

        var services = Services ?? [];
        for (var at = 0; at < services.Count; at++)
        {
            if (services[at].Validate(string.Create(CultureInfo.InvariantCulture, $"Services[{at}]")) is { } fault)
            {
                return fault;
            }
        }

        return EntryRules.ValidateMeta(Meta);
    }
}

/// <summary>A service and who may use it.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ExportedService
{
    /// <summary>The name of the service to export, or <c>*</c> for all services. This field is required.</summary>
    public string Name { get; init; } = "";

    /// <summary>Praetor has no namespaces. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    /// <summary>The clusters to which the service is exported. This field is required.</summary>
    public IReadOnlyList<ServiceConsumer>? Consumers { get; init; }

    internal string? Validate(string place)
    {
        if (Name.Length == 0)
        {
            return $"{place}: service name cannot be empty";
        }

        if (Consumers is not { Count: > 0 } consumers)
        {
            return $"{place}: must have at least one consumer";
        }

        for (var at = 0; at < consumers.Count; at++)
        {
            if (consumers[at].Fault() is { } fault)
            {
                return string.Create(CultureInfo.InvariantCulture, $"{place}.Consumers[{at}]: {fault}");
            }
        }

        return null;
    }
}

/// <summary>Who may use a service. One of the fields is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceConsumer
{
    /// <summary>
    /// Only Consul Enterprise has partitions. The value is stored, but such a consumer exports nothing.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    /// <summary>
    /// The name of a cluster peer. Set only one of <c>Peer</c>, <c>SamenessGroup</c> and <c>Partition</c>.
    /// </summary>
    [JsonField(OmitEmpty = true, Aliases = ["peer_name", "PeerName"])]
    public string Peer { get; init; } = "";

    /// <summary>The name of a sameness group. The service is exported to every peer in the group.</summary>
    [JsonField(OmitEmpty = true)]
    public string SamenessGroup { get; init; } = "";

    internal string? Fault()
    {
        if (new[] { Partition, Peer, SamenessGroup }.Count(static it => it.Length > 0) > 1)
        {
            return "must define at most one of Peer, Partition, or SamenessGroup";
        }

        if (Peer == "*")
        {
            return "exporting to all peers (wildcard) is not supported";
        }

        return null;
    }
}
