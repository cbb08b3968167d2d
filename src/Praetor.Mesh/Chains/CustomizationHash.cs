using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using Praetor.Model.Chains;

namespace Praetor.Mesh.Chains;

/// <summary>
/// Identifies the overrides that changed a chain. The hash is part of the names of Envoy's clusters and so of their
/// metrics, which is why it has Consul's values: those of https://pkg.go.dev/github.com/mitchellh/hashstructure,
/// version 1.
/// </summary>
internal static class CustomizationHash
{
    private const int LengthMax = 8;

    /// <summary>Empty if no override is set.</summary>
    public static string Compute(ChainOverrides applied)
    {
        if (applied is { OverrideProtocol: "", OverrideMeshGateway.Mode: "", OverrideConnectTimeout.Nanoseconds: 0 })
        {
            return "";
        }

        // A struct's hash combines the hashes of its type name and its fields. The outer struct's type has no name.
        var gateway = HashText("MeshGatewayConfig") ^ HashField("Mode", HashText(applied.OverrideMeshGateway.Mode));
        var hash =
            HashText("")
            ^ HashField("OverrideMeshGateway", gateway)
            ^ HashField("OverrideProtocol", HashText(applied.OverrideProtocol))
            ^ HashField("OverrideConnectTimeout", HashNumbers((ulong)applied.OverrideConnectTimeout.Nanoseconds));
        var digits = hash.ToString("x", CultureInfo.InvariantCulture);
        return digits[..Math.Min(LengthMax, digits.Length)];
    }

    private static ulong HashField(string name, ulong value) => HashNumbers(HashText(name), value);

    private static ulong HashText(string text) => HashBytes(Encoding.UTF8.GetBytes(text));

    private static ulong HashNumbers(params ReadOnlySpan<ulong> numbers)
    {
        var bytes = new byte[numbers.Length * sizeof(ulong)];
        for (var at = 0; at < numbers.Length; at++)
        {
            BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(at * sizeof(ulong)), numbers[at]);
        }

        return HashBytes(bytes);
    }

    /// <summary>FNV-1 with 64 bits: http://www.isthe.com/chongo/tech/comp/fnv/</summary>
    private static ulong HashBytes(byte[] bytes) =>
        bytes.Aggregate(0xcbf29ce484222325, static (hash, next) => (hash * 0x100000001b3) ^ next);
}
