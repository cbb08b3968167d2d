using System.Text;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Intentions;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Mesh.Entries;

/// <summary>
/// The limits that a Praetor leader checks before it proposes a change of a config entry. Consul does not have them.
/// They reject changes that would cost every server much time or memory, and changes that a Consul server in the
/// cluster could not store. The limits do not affect how servers apply the log, so a log from a Consul leader has the
/// same result as in Consul. Pure.
/// </summary>
/// <param name="entries">The stored config entries to which the change will be applied.</param>
/// <param name="isLimited">
/// Whether the token lacks <c>mesh:write</c>. A token with that permission can stop the whole mesh anyway, so only the
/// limits of the chain compiler apply to it.
/// </param>
/// <param name="mayReachConsul">Whether a Consul server may receive the config entry.</param>
public sealed class EntryLimits(EntrySet entries, bool isLimited, bool mayReachConsul)
{
    private readonly ChainLimits _limits = new(BoundsCost: isLimited, HasConsulServers: mayReachConsul);

    /// <summary>Whether the token lacks <c>mesh:write</c>.</summary>
    public bool IsLimited => _limits.BoundsCost;

    /// <inheritdoc cref="ChainLimits.ValidateSize"/>
    public static RpcError? ValidateChainSize(EntrySet entries, ConfigEntry changed, bool isDeleted = false) =>
        ToError(SizeLimits.Reject(ChainLimits.ValidateSize(entries, changed, isDeleted)));

    /// <summary>
    /// Returns the error for a normalized, valid config entry that the leader must not propose, or null. For a limited
    /// token or with Consul servers, this also runs the checks that applying the log would run.
    /// </summary>
    public RpcError? Validate(ConfigEntry entry) =>
        _limits == default
            ? ValidateChainSize(entries, entry)
            : ToError(SizeLimits.Reject(ValidateSize(entry)) ?? ValidateNames(entry))
                ?? ValidateChainSize(entries, entry)
                ?? ToError(EntryChecks.ValidateWrite(entries, entry, _limits));

    /// <summary>Checks the config entry that results from the change of one intention.</summary>
    public RpcError? Validate(string op, IntentionMutation mutation) =>
        _limits == default
            ? null
            : IntentionEdit.Plan(entries, op, mutation) switch
            {
                { Fault: { } fault } => ToError(fault),
                { Entry: { } entry, IsDeleted: false } => Validate(entry),
                _ => null,
            };

    /// <summary>
    /// Checks a deletion. A deletion can enlarge a discovery chain, because a splitter hides the resolver of its
    /// service.
    /// </summary>
    public RpcError? ValidateDeletion(ConfigEntry stored) =>
        ValidateChainSize(entries, stored, isDeleted: true)
        ?? (_limits == default ? null : ToError(EntryChecks.ValidateDeletion(entries, stored, _limits)));

    private string? ValidateNames(ConfigEntry entry) =>
        _limits.BoundsCost
            ? NameLength.Validate(("A name in the entry", EntryNames.In(entry).MaxBy(Encoding.UTF8.GetByteCount) ?? ""))
            : null;

    /// <summary>
    /// Checks the size limits. If an operator or Consul has made a config entry larger than a limit, a client may still
    /// change the config entry as long as it does not grow.
    /// </summary>
    private string? ValidateSize(ConfigEntry entry)
    {
        var stored = entries.Find(entry.Kind, entry.Name);
        if (Exceeds(static it => it.WithIndexes(0, 0).Content.Encoded.Length, SizeLimits.ConfigEntries.EntryBytes))
        {
            return $"The entry would be larger than {SizeLimits.ConfigEntries.EntryBytes} bytes, which needs mesh:write";
        }

        if (Exceeds(SubsetCost.Estimate, SizeLimits.ConfigEntries.Subsets))
        {
            return SubsetCost.TooHigh;
        }

        if (Exceeds(CountRepeatedBytes, SizeLimits.ConfigEntries.RepeatedBySourcesBytes))
        {
            return $"JWT and Meta, repeated for each source, would be larger than {SizeLimits.ConfigEntries.RepeatedBySourcesBytes} bytes, which needs mesh:write";
        }

        if (entry.Kind != ConfigEntryKinds.ServiceDefaults)
        {
            return null;
        }

        if (
            Exceeds(
                static it => CountUpstreamBytes(it.As<ServiceDefaults>()),
                SizeLimits.ConfigEntries.PerUpstreamBytes
            )
        )
        {
            return $"The entry would add more than {SizeLimits.ConfigEntries.PerUpstreamBytes} bytes to each upstream, which needs mesh:write";
        }

        if (Exceeds(CountProxyBytes, SizeLimits.ConfigEntries.PerProxyBytes))
        {
            return $"The entry would add more than {SizeLimits.ConfigEntries.PerProxyBytes} bytes to each proxy, which needs mesh:write";
        }

        return null;

        bool Exceeds(Func<ConfigEntry, long> sizeOf, int max) =>
            _limits.BoundsCost && sizeOf(entry) is var size && size > max && (stored is null || size > sizeOf(stored));
    }

    private static long CountRepeatedBytes(ConfigEntry entry) =>
        entry.Kind == ConfigEntryKinds.ServiceIntentions
        && entry.As<ServiceIntentions>() is { Sources: { } sources } intentions
            ? sources.Count * WireRecords.GetLength(intentions with { Sources = null })
            : 0;

    /// <summary>
    /// Returns the most that the config entry adds to one upstream. This includes the longest override, because a
    /// registration can name the same service in many datacenters.
    /// </summary>
    private static long CountUpstreamBytes(ServiceDefaults service)
    {
        var longest = 0L;
        foreach (var upstream in service.UpstreamConfig?.Overrides ?? [])
        {
            longest = Math.Max(longest, WireRecords.GetLength(upstream with { Name = "", Peer = "" }));
        }

        return CountCommonBytes(service) + longest;
    }

    private static long CountProxyBytes(ConfigEntry entry)
    {
        var service = entry.As<ServiceDefaults>();
        return entry.WithIndexes(0, 0).Content.Encoded.Length
            + ((service.UpstreamConfig?.Overrides?.Count ?? 0) * CountCommonBytes(service));
    }

    private static long CountCommonBytes(ServiceDefaults service) =>
        WireRecords.GetLength(service.MeshGateway)
        + (service.UpstreamConfig?.Defaults is { } defaults ? WireRecords.GetLength(defaults) : 0);

    private static RpcError? ToError(string? fault) => fault is null ? null : RpcError.Invalid(fault);
}
