using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;

namespace Praetor.Mesh.Entries;

/// <summary>
/// The limits that a leader checks for all discovery chains before it proposes a change. They add to the checks that
/// every server runs when it applies the log. The default value sets no limits.
/// </summary>
/// <remarks>
/// All chains count, not only those that this change makes the servers compile: a write of <c>proxy-defaults</c>
/// compiles the others too, and a redirect of a hundred bytes repeats a whole chain. A chain that already exceeds a
/// limit may change as long as it does not grow.
/// </remarks>
/// <param name="BoundsCost">Whether the chains must be cheap to compile.</param>
/// <param name="HasConsulServers">Whether servers of Consul will compile them too.</param>
public readonly record struct ChainLimits(bool BoundsCost, bool HasConsulServers)
{
    // This much of each chain, about 16 routes, is exempt from the total. A token that exhausts the total therefore
    // does not block the ordinary config entries of others.
    private const int BytesFree = 16 * 1024;

    /// <summary>
    /// The error for a change that makes a chain too large or too deep to compile; null for any other change. This
    /// limit applies to every token. A chain that a Consul leader has already taken over the limit blocks no change, so
    /// that it can be repaired in steps.
    /// </summary>
    public static string? ValidateSize(EntrySet before, ConfigEntry changed, bool isDeleted)
    {
        if (!IsReadByCompiler(changed.Kind))
        {
            return null;
        }

        try
        {
            var after = before.With(changed.Kind, changed.Name, isDeleted ? null : changed);
            var oversized = ListChainsReading(after, changed)
                .FirstOrDefault(it =>
                    it.ExceedsLimit
                    && CheckedChain.Create(before, it.Service, changed: null) is not { ExceedsLimit: true }
                );
            return oversized?.Fault;
        }
        catch (WireFormatException)
        {
            // A stored config entry cannot be decoded. EntryChecks reports that if the change depends on the config
            // entry.
            return null;
        }
    }

    /// <summary>Returns an error text if a write or a deletion would exceed the limits, and otherwise null.</summary>
    internal string? Validate(EntrySet before, ConfigEntry changed, bool isDeleted)
    {
        var after = before.With(changed.Kind, changed.Name, isDeleted ? null : changed);

        // Only a large chain can exceed a limit, and a chain that does not read the change stays as it is.
        if (
            this == default
            || ListChainsReading(after, changed).All(static it => it is { Bytes: <= BytesFree, StopsConsul: false })
        )
        {
            return null;
        }

        var sizes = CheckedChain
            .AllIn(before, changed: null)
            .ToDictionary(static it => it.Service, static it => it.Bytes, StringComparer.Ordinal);
        var room = Math.Max(SizeLimits.ConfigEntries.AllChainsBytes, sizes.Values.Sum(SubtractFreeBytes));
        foreach (var chain in CheckedChain.AllIn(after, changed))
        {
            if (HasConsulServers && chain.StopsConsul && (chain.DependsOn(changed) || IsFirstIntention(chain)))
            {
                return $"discovery chain {GoQuote.Quote(chain.Service)} has nested splitters with header changes that would crash the Consul servers in this cluster";
            }

            if (
                BoundsCost
                && chain.Bytes > Math.Max(SizeLimits.ConfigEntries.ChainBytes, sizes.GetValueOrDefault(chain.Service))
            )
            {
                return SizeLimits.Reject(
                    $"discovery chain {GoQuote.Quote(chain.Service)} would be larger than {SizeLimits.ConfigEntries.ChainBytes} bytes, which needs mesh:write"
                );
            }

            room -= SubtractFreeBytes(chain.Bytes);
            if (BoundsCost && room < 0)
            {
                return SizeLimits.Reject(
                    $"the discovery chains above {BytesFree} bytes would be larger than {SizeLimits.ConfigEntries.AllChainsBytes} bytes in sum, which needs mesh:write"
                );
            }
        }

        return null;

        // Once a destination has intentions, nearly every write compiles its chain.
        bool IsFirstIntention(CheckedChain chain) =>
            changed.Kind == ConfigEntryKinds.ServiceIntentions
            && changed.Name == chain.Service
            && before.Find(changed.Kind, changed.Name) is null;
    }

    private static IEnumerable<CheckedChain> ListChainsReading(EntrySet after, ConfigEntry changed) =>
        changed.Kind is ConfigEntryKinds.ProxyDefaults or ConfigEntryKinds.SamenessGroup
            ? CheckedChain.AllIn(after, changed)
            : EntryLinks
                .ChainsReading(after, changed.Name)
                .Select(service => CheckedChain.Create(after, service, changed))
                .OfType<CheckedChain>();

    private static bool IsReadByCompiler(string kind) =>
        RoutingEntries.Kinds.Contains(kind)
        || kind is ConfigEntryKinds.ServiceDefaults or ConfigEntryKinds.ProxyDefaults or ConfigEntryKinds.SamenessGroup;

    private static long SubtractFreeBytes(long bytes) => Math.Max(0, bytes - BytesFree);
}
