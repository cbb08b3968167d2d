using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>A service that exists, and who may use it (<c>/v1/exported-services</c>).</summary>
[JsonRecord]
[FilterRecord]
public sealed partial record ResolvedExportedService
{
    /// <summary>The name of the exported service.</summary>
    public string Service { get; init; } = "";

    /// <summary>The clusters to which the service is exported.</summary>
    public ServiceConsumers Consumers { get; init; } = ServiceConsumers.Empty;

    /// <summary>Returns the exported services, sorted by name, each with the peers that may use it.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="all">The services that a wildcard matches.</param>
    public static IReadOnlyList<ResolvedExportedService> Resolve(ExportedServices entry, IEnumerable<string> all)
    {
        var peersOf = new SortedList<string, SortedSet<string>>(StringComparer.Ordinal);
        foreach (var exported in entry.Services ?? [])
        {
            foreach (var name in exported.Name == "*" ? all : [exported.Name])
            {
                if (!peersOf.TryGetValue(name, out var peers))
                {
                    peersOf.Add(name, peers = new SortedSet<string>(StringComparer.Ordinal));
                }

                peers.UnionWith((exported.Consumers ?? []).Select(it => it.Peer).Where(peer => peer.Length > 0));
            }
        }

        return
        [
            .. peersOf
                .Where(static pair => pair.Value.Count > 0)
                .Select(static pair => new ResolvedExportedService
                {
                    Service = pair.Key,
                    Consumers = new ServiceConsumers { Peers = [.. pair.Value] },
                }),
        ];
    }
}

/// <summary>Who may use a service.</summary>
[JsonRecord]
[FilterRecord]
public sealed partial record ServiceConsumers
{
    /// <summary>The names of the cluster peers.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Peers { get; init; }
}
