using System.Globalization;
using System.Security.Cryptography;
using Praetor.Foundation.Text;
using Praetor.Templates.Functions;
using Praetor.Templates.Library.Formats;

namespace Praetor.Templates.Library.Sprig;

/// <summary>Sprig's JSON, encodings and checksums: https://masterminds.github.io/sprig/encoding.html.</summary>
internal static class SprigFormats
{
    public static void AddTo(FunctionSet sprig) =>
        sprig
            .Add("fromJson", static (string text) => JsonValues.Parse(GoString.ToBytes(text)))
            .FailingOnlyAsMust("fromJson", null)
            .Add("toJson", static (object? value) => JsonValues.Write(value))
            .FailingOnlyAsMust("toJson", "")
            .Add("toPrettyJson", static (object? value) => JsonValues.Write(value, isPretty: true))
            .FailingOnlyAsMust("toPrettyJson", "")
            .Add("toRawJson", static (object? value) => JsonValues.Write(value, escapesHtml: false))
            .AlsoAsMust("toRawJson")
            .Add<string>("b64enc", FormatFunctions.ToBase64)
            .Add("b64dec", static (string text) => ResultOrError(FormatFunctions.FromBase64, text))
            .Add<string>("b32enc", Base32.Encode)
            .Add("b32dec", static (string text) => ResultOrError(Base32.Decode, text))
            .Add("sha1sum", static (string text) => FormatFunctions.Digest(HashAlgorithmName.SHA1, text))
            .Add("sha256sum", static (string text) => FormatFunctions.Digest(HashAlgorithmName.SHA256, text))
            .Add("sha512sum", static (string text) => FormatFunctions.Digest(HashAlgorithmName.SHA512, text))
            .Add<string>("adler32sum", Adler32);

    private static string ResultOrError(Func<string, string> decode, string text)
    {
        try
        {
            return decode(text);
        }
        catch (TemplateException failure)
        {
            // Sprig's decoders give their error as the result.
            return failure.Message;
        }
    }

    /// <summary>Returns the Adler-32 checksum (RFC 1950, section 8.2) in decimal.</summary>
    private static string Adler32(string text)
    {
        const uint Modulus = 65_521;
        var (low, high) = (1u, 0u);
        foreach (var octet in GoString.ToBytes(text))
        {
            low = (low + octet) % Modulus;
            high = (high + low) % Modulus;
        }

        return ((high << 16) | low).ToString(CultureInfo.InvariantCulture);
    }
}
