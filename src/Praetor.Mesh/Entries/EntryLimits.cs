using System.Text;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Intentions;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Mesh.Entries;

/// <summary>
/// What our leader refuses before it proposes a change of an entry, and Consul does not: what would cost every server
/// much time or memory, and what servers of Consul in the cluster could not keep. Applying the log stays as it is, so
/// the log of a leader of Consul is decided as Consul decides it. Pure.
/// </summary>
/// <param name="entries">The stored config entries to which the change will be applied.</param>
/// <param name="isLimited">
/// With <c>mesh:write</c> only the limits of the chain compiler apply: that permission can stop the whole mesh anyway.
/// </param>
/// <param name="consulServer">The name of a server of Consul that will get the entry; null if there is none.</param>
public sealed class EntryLimits(EntrySet entries, bool isLimited, string? consulServer)
{
    private readonly ChainLimits _limits = new(BoundsCost: isLimited, HasConsulServers: consulServer is not null);

    /// <summary>Whether the token lacks <c>mesh:write</c>.</summary>
    public bool IsLimited => _limits.BoundsCost;

    /// <summary>Why a server of Consul must not get an entry; null if it may, or if there is no such server.</summary>
    public static RpcError? FaultOfNewerFields(ConfigEntry entry, string? consulServer)
    {
        try
        {
            return consulServer is not null && NewerFields.In(entry) is { Count: > 0 } fields
                ? RpcError.Invalid(
                    $"{entry.Kind} {GoQuote.Quote(entry.Name)} uses {string.Join(", ", fields)}, which Consul 1.16 does not have, and the server {GoQuote.Quote(consulServer)} runs Consul"
                )
                : null;
        }
        catch (WireFormatException malformed)
        {
            // An entry from another datacenter is first decoded here.
            return RpcError.Invalid(malformed.Message);
        }
    }

    /// <inheritdoc cref="ChainLimits.FaultOfSize"/>
    public static RpcError? FaultOfChainSize(EntrySet entries, ConfigEntry changed, bool isDeleted = false) =>
        ErrorOf(SizeLimits.Reject(ChainLimits.FaultOfSize(entries, changed, isDeleted)));

    /// <summary>
    /// Why a normalized, valid entry is not proposed; null if it is. It includes the checks that applying it would
    /// fail.
    /// </summary>
    public RpcError? FaultOf(ConfigEntry entry) =>
        _limits == default
            ? FaultOfChainSize(entries, entry)
            : FaultOfNewerFields(entry, consulServer)
                ?? ErrorOf(SizeLimits.Reject(FaultOfSize(entry)) ?? FaultOfNames(entry))
                ?? FaultOfChainSize(entries, entry)
                ?? ErrorOf(EntryChecks.FaultOfWrite(entries, entry, _limits));

    /// <summary>The same for the entry that the change of one intention leaves.</summary>
    public RpcError? FaultOf(string op, IntentionMutation mutation) =>
        _limits == default
            ? null
            : IntentionEdit.Of(entries, op, mutation) switch
            {
                { Fault: { } fault } => ErrorOf(fault),
                { Entry: { } entry, IsDeleted: false } => FaultOf(entry),
                _ => null,
            };

    /// <summary>
    /// The same for a deletion. It can enlarge a chain, since a splitter hides the resolver of its service.
    /// </summary>
    public RpcError? FaultOfDeletion(ConfigEntry stored) =>
        FaultOfChainSize(entries, stored, isDeleted: true)
        ?? (_limits == default ? null : ErrorOf(EntryChecks.FaultOfDeletion(entries, stored, _limits)));

    private string? FaultOfNames(ConfigEntry entry) =>
        _limits.BoundsCost
            ? NameLength.FaultOf(("A name in the entry", EntryNames.In(entry).MaxBy(Encoding.UTF8.GetByteCount) ?? ""))
            : null;

    /// <summary>
    /// An entry that an operator or Consul has made larger than a limit may still be changed, as long as it does not
    /// grow.
    /// </summary>
    private string? FaultOfSize(ConfigEntry entry)
    {
        var stored = entries.Find(entry.Kind, entry.Name);
        if (Exceeds(static it => it.WithIndexes(0, 0).Content.Encoded.Length, SizeLimits.ConfigEntries.EntryBytes))
        {
            return $"The entry would be larger than {SizeLimits.ConfigEntries.EntryBytes} bytes, which needs mesh:write";
        }

        if (Exceeds(SubsetCost.Of, SizeLimits.ConfigEntries.Subsets))
        {
            return SubsetCost.TooHigh;
        }

        if (Exceeds(RepeatedBytesOf, SizeLimits.ConfigEntries.RepeatedBySourcesBytes))
        {
            return $"JWT and Meta, repeated for each source, would be larger than {SizeLimits.ConfigEntries.RepeatedBySourcesBytes} bytes, which needs mesh:write";
        }

        if (entry.Kind != ConfigEntryKinds.ServiceDefaults)
        {
            return null;
        }

        if (Exceeds(static it => UpstreamBytesOf(it.As<ServiceDefaults>()), SizeLimits.ConfigEntries.PerUpstreamBytes))
        {
            return $"The entry would add more than {SizeLimits.ConfigEntries.PerUpstreamBytes} bytes to each upstream, which needs mesh:write";
        }

        if (Exceeds(ProxyBytesOf, SizeLimits.ConfigEntries.PerProxyBytes))
        {
            return $"The entry would add more than {SizeLimits.ConfigEntries.PerProxyBytes} bytes to each proxy, which needs mesh:write";
        }

        return null;

        bool Exceeds(Func<ConfigEntry, long> sizeOf, int max) =>
            _limits.BoundsCost && sizeOf(entry) is var size && size > max && (stored is null || size > sizeOf(stored));
    }

    private static long RepeatedBytesOf(ConfigEntry entry) =>
        entry.Kind == ConfigEntryKinds.ServiceIntentions
        && entry.As<ServiceIntentions>() is { Sources: { } sources } intentions
            ? sources.Count * WireRecords.LengthOf(intentions with { Sources = null })
            : 0;

    /// <summary>An override is repeated too, for each datacenter in which a registration names its service.</summary>
    private static long UpstreamBytesOf(ServiceDefaults service)
    {
        var longest = 0L;
        foreach (var upstream in service.UpstreamConfig?.Overrides ?? [])
        {
            longest = Math.Max(longest, WireRecords.LengthOf(upstream with { Name = "", Peer = "" }));
        }

        return CommonBytesOf(service) + longest;
    }

    private static long ProxyBytesOf(ConfigEntry entry)
    {
        var service = entry.As<ServiceDefaults>();
        return entry.WithIndexes(0, 0).Content.Encoded.Length
            + ((service.UpstreamConfig?.Overrides?.Count ?? 0) * CommonBytesOf(service));
    }

    private static long CommonBytesOf(ServiceDefaults service) =>
        WireRecords.LengthOf(service.MeshGateway)
        + (service.UpstreamConfig?.Defaults is { } defaults ? WireRecords.LengthOf(defaults) : 0);

    private static RpcError? ErrorOf(string? fault) => fault is null ? null : RpcError.Invalid(fault);
}
