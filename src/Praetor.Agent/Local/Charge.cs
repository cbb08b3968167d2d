using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Services;

namespace Praetor.Agent.Local;

/// <summary>What a service or check counts in the <see cref="LocalQuota"/>. Entries that no limited token has registered have none.</summary>
/// <param name="Account">The accessor of the token that sent the registration; for a login, its method and its rights.</param>
/// <param name="Bytes">The memory for the registration. It is persisted, so that an equal registration counts the same after a restart.</param>
public sealed record Charge(string Account, long Bytes)
{
    /// <summary>The default of <c>check_output_max_size</c>. Each check counts with a full output, so that no result has to be refused.</summary>
    internal const int OutputLength = 4096;

    /// <summary>Central settings up to this size count as a part of the query, so a usual proxy gets them although others have used up the quota.</summary>
    internal const int CentralBytesFree = 16 * 1024;

    // The entry, and its nodes in the view and in the schedule of checks.
    private const int EntryBytes = 1024;

    // The waiting query of a proxy or of an alias of another node, and a proxy's leaf.
    private const int WatchBytes = 32 * 1024;

    // An upstream's part of that query, and its merged settings.
    private const int UpstreamBytes = 1024;

    /// <summary>The memory for what configuration entries say about a proxy.</summary>
    public long CentralBytes { get; init; }

    internal static Charge? Of(string account, long bytes) => account.Length == 0 ? null : new(account, bytes);

    internal static ServiceEntry Add(ServiceEntry entry, string account) =>
        account.Length == 0
            ? entry
            : entry with
            {
                Charge = new(account, EntryBytes + HeapSize.OfText(entry.Token) + BytesOf(entry.Service)),
            };

    internal static CheckEntry Add(CheckEntry entry, string account) =>
        account.Length == 0
            ? entry
            : entry with
            {
                Charge = new(account, EntryBytes + HeapSize.OfText(entry.Token) + BytesOf(entry.Check, entry.Type)),
            };

    /// <summary>A proxy is held as it was registered and as it is merged, where each upstream repeats its mode for mesh gateways.</summary>
    private static long BytesOf(NodeService service) =>
        service.HeapBytes()
        + (
            CentralConfig.AppliesTo(service.Kind)
                ? WatchBytes
                    + service.Proxy.HeapBytes()
                    + ((service.Proxy.Upstreams?.Count ?? 0) * (UpstreamBytes + service.Proxy.MeshGateway.HeapBytes()))
                : 0
        );

    private static long BytesOf(HealthCheck check, CheckType? type) =>
        (check with { Status = "", Output = "" }).HeapBytes()
        + (type is null ? 0 : type.HeapBytes() + (sizeof(char) * OutputLength))
        + (type is { AliasNode.Length: > 0 } ? WatchBytes : 0);
}
