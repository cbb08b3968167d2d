using Praetor.Model.Catalog;

namespace Praetor.State.Tables;

/// <summary>Builds case-insensitive keys, as in Consul's catalog.</summary>
internal static class Keys
{
    /// <summary>Builds a key from names. It is also a prefix of the keys with further names.</summary>
    public static byte[] Create(params ReadOnlySpan<string> names) =>
        In(stackalloc byte[KeyWriter.StackSize], names).ToArray();

    /// <summary>Builds the prefix of a service's records. Every table of the catalog sorts by peer first.</summary>
    public static byte[] Create(ServiceKey service) => Create(service.Peer, service.Name);

    /// <summary>Builds a lookup key in the caller's buffer, and allocates only if the key does not fit.</summary>
    public static ReadOnlySpan<byte> In(Span<byte> buffer, params scoped ReadOnlySpan<string> names)
    {
        var key = new KeyWriter(buffer);
        foreach (var name in names)
        {
            key.Name(name);
        }

        return key.Written;
    }

    /// <summary>A key that sorts by number.</summary>
    public static byte[] Create(ulong number)
    {
        var key = new KeyWriter(stackalloc byte[sizeof(ulong)]);
        key.Number(number);
        return key.ToArray();
    }
}
