using Praetor.Foundation.Text;

namespace Praetor.Model.Recovery;

/// <summary>Encodes bytes in uppercase Bech32 (BIP 173), which is the text form of age's keys.</summary>
internal static class Bech32
{
    private const string Alphabet = "QPZRY9X8GF2TVDW0S3JN54KHCE6MUA7L";

    private static ReadOnlySpan<int> Generator => [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];

    /// <param name="prefix">The human-readable part, in uppercase. The checksum covers its lowercase form.</param>
    public static string Encode(string prefix, byte[] bytes)
    {
        List<int> digits = [];
        for (var bit = 0; bit < 8 * bytes.Length; bit += 5)
        {
            var window = (bytes[bit / 8] << 8) | bytes.ElementAtOrDefault(bit / 8 + 1);
            digits.Add((window >> (11 - bit % 8)) & 31);
        }

        var checksum =
            ComputeRemainder([
                .. NameCase.Lower(prefix).Select(static it => it >> 5),
                0,
                .. prefix.Select(static it => it & 31),
                .. digits,
                .. new int[6],
            ]) ^ 1;
        digits.AddRange(Enumerable.Range(0, 6).Select(at => (checksum >> (5 * (5 - at))) & 31));
        return $"{prefix}1{string.Concat(digits.Select(static it => Alphabet[it]))}";
    }

    private static int ComputeRemainder(int[] values)
    {
        var remainder = 1;
        foreach (var value in values)
        {
            var top = remainder >> 25;
            remainder = ((remainder & 0x1ffffff) << 5) ^ value;
            for (var bit = 0; bit < Generator.Length; bit++)
            {
                remainder ^= ((top >> bit) & 1) * Generator[bit];
            }
        }

        return remainder;
    }
}
