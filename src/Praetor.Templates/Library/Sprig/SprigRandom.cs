using Praetor.Foundation.Ids;
using Praetor.Templates.Functions;

namespace Praetor.Templates.Library.Sprig;

/// <summary>Sprig's random choices, made from the given entropy.</summary>
internal static class SprigRandom
{
    public static void AddTo(FunctionSet sprig, IEntropy entropy) =>
        sprig
            .Add(
                "randInt",
                (nint least, nint end) =>
                    end > least
                        ? (nint)(least + (Int128)(entropy.NextNumber() % (UInt128)((Int128)end - least)))
                        : throw new TemplateException("invalid argument to Intn")
            )
            .Add(
                "shuffle",
                (string text) => string.Concat(GoStrings.Characters(text).OrderBy(_ => entropy.NextNumber()))
            );

    public static byte[] NextBytes(this IEntropy entropy, int count)
    {
        var bytes = new byte[count];
        entropy.Fill(bytes);
        return bytes;
    }

    // With 128 bits, the modulo bias is negligible for any 64-bit range.
    private static UInt128 NextNumber(this IEntropy entropy) => BitConverter.ToUInt128(entropy.NextBytes(16));
}
