using System.Buffers;
using System.Globalization;
using System.Text;
using Praetor.Foundation.Limits;

namespace Praetor.Model.Catalog;

/// <summary>Validates the metadata of nodes and services.</summary>
public static class MetadataRules
{
    private const string WanFederation = "consul-wan-federation";

    private static readonly SearchValues<char> KeyCharacters = SearchValues.Create(
        "-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz"
    );

    /// <summary>
    /// Whether the meta of a mesh gateway says that it carries the traffic between servers (<c>-expose-servers</c>).
    /// </summary>
    public static bool ExposesServers(NodeService? gateway) => gateway?.Meta?.GetValueOrDefault(WanFederation) == "1";

    /// <summary>Returns Consul's error text for invalid metadata, or null. Lengths are in UTF-8 bytes.</summary>
    /// <param name="meta">The pairs.</param>
    /// <param name="allowsReserved">
    /// Whether to allow the keys that agents set themselves. They are valid in a filter, but not in a definition.
    /// </param>
    public static string? Validate(IReadOnlyDictionary<string, string> meta, bool allowsReserved = false) =>
        Validate(meta, allowsReserved ? static _ => true : static _ => false);

    /// <summary>Validates a service's metadata. A mesh gateway may have one reserved key.</summary>
    public static string? ValidateService(string kind, IReadOnlyDictionary<string, string>? meta) =>
        meta is not { Count: > 0 } ? null
        : kind == ServiceKinds.MeshGateway ? Validate(meta, static key => key == WanFederation)
        : Validate(meta);

    private static string? Validate(IReadOnlyDictionary<string, string> meta, Func<string, bool> allowsReserved)
    {
        if (meta.Count > SizeLimits.Catalog.MetaPairs)
        {
            return SizeLimits.Reject(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Node metadata cannot contain more than {SizeLimits.Catalog.MetaPairs} key/value pairs"
                )
            );
        }

        foreach (var (key, value) in meta)
        {
            if (ValidatePair(key, value, allowsReserved(key)) is { } error)
            {
                return $"Couldn't load metadata pair ('{key}', '{value}'): {error}";
            }
        }

        return null;
    }

    private static string? ValidatePair(string key, string value, bool allowsReserved)
    {
        if (key.Length == 0)
        {
            return "Key cannot be blank";
        }

        if (key.AsSpan().ContainsAnyExcept(KeyCharacters))
        {
            return "Key contains invalid characters";
        }

        if (key.Length > SizeLimits.Catalog.MetaKeyBytes)
        {
            return SizeLimits.Reject($"Key is too long (limit: {SizeLimits.Catalog.MetaKeyBytes} characters)");
        }

        if (!allowsReserved && key.StartsWith("consul-", StringComparison.Ordinal))
        {
            return "Key prefix 'consul-' is reserved for internal use";
        }

        if (Encoding.UTF8.GetByteCount(value) > SizeLimits.Catalog.MetaValueBytes)
        {
            return SizeLimits.Reject($"Value is too long (limit: {SizeLimits.Catalog.MetaValueBytes} characters)");
        }

        return null;
    }
}
