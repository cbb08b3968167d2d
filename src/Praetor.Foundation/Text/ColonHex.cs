namespace Praetor.Foundation.Text;

/// <summary>Writes fingerprints, key IDs and serial numbers as Consul does: <c>01:2f</c>.</summary>
public static class ColonHex
{
    /// <summary>Formats the bytes as lower-case hex, separated by colons.</summary>
    public static string Format(ReadOnlySpan<byte> bytes) =>
        string.Join(':', Convert.ToHexStringLower(bytes).Chunk(2).Select(static pair => new string(pair)));
}
