using System.Security.Cryptography;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Formats;

/// <summary>The functions of consul-template that encode, decode and hash.</summary>
internal static class FormatFunctions
{
    public static void AddTo(FunctionSet functions) =>
        functions
            .Add(
                "parseJSON",
                static (string text) =>
                    text.Length == 0 ? new GoMap(GoType.AnyMap, []) : JsonValues.Parse(GoString.ToBytes(text))
            )
            .Add("toJSON", static (object? value) => Named("toJSON", () => JsonValues.Write(value)))
            .Add(
                "toJSONPretty",
                static (object? value) => Named("toJSONPretty", () => JsonValues.Write(value, isPretty: true))
            )
            .Add(
                "toUnescapedJSON",
                static (object? value) => Named("toUnescapedJSON", () => JsonValues.Write(value, escapesHtml: false))
            )
            .Add(
                "toUnescapedJSONPretty",
                static (object? value) =>
                    Named("toUnescapedJSONPretty", () => JsonValues.Write(value, isPretty: true, escapesHtml: false))
            )
            .Add(
                "parseYAML",
                static (CancellationToken token, string text) =>
                    text.Length == 0 ? new GoMap(GoType.AnyMap, []) : YamlReader.Read(text, token)
            )
            .Add("toYAML", static (object? value) => Named("toYAML", () => YamlPrinter.Format(value)))
            .Add("toTOML", static (object? value) => Named("toTOML", () => TomlPrinter.Format(value)))
            .Add<string>("base64Encode", ToBase64)
            .Add("base64Decode", static (string text) => Named("base64Decode", () => FromBase64(text)))
            .Add("base64URLEncode", static (string text) => SwapAlphabets(ToBase64(text)))
            .Add(
                "base64URLDecode",
                static (string text) => Named("base64URLDecode", () => FromBase64(SwapAlphabets(text)))
            )
            .Add("sha256Hex", static (string text) => Digest(HashAlgorithmName.SHA256, text))
            .Add("md5sum", static (string text) => Digest(HashAlgorithmName.MD5, text))
            .Add(
                "hmacSHA256Hex",
                static (string message, string key) =>
                    Convert.ToHexStringLower(HMACSHA256.HashData(GoString.ToBytes(key), GoString.ToBytes(message)))
            )
            .Add<object?[]>("spew_sdump", Spew.Dump)
            .Add<string, object?[]>("spew_sprintf", Spew.Format);

    public static string Digest(HashAlgorithmName algorithm, string text) =>
        Convert.ToHexStringLower(CryptographicOperations.HashData(algorithm, GoString.ToBytes(text)));

    public static string ToBase64(string text) => Convert.ToBase64String(GoString.ToBytes(text));

    /// <exception cref="TemplateException">The text is not valid base64.</exception>
    public static string FromBase64(string text)
    {
        try
        {
            return GoString.FromBytes(GoBase64.Decode(GoString.ToBytes(text)));
        }
        catch (JsonFormatException failure)
        {
            throw new TemplateException(failure.Message);
        }
    }

    // Swaps in both directions, so that a character of the wrong alphabet still causes an error at its position.
    private static string SwapAlphabets(string text) =>
        string.Concat(
            text.Select(static it =>
                it switch
                {
                    '+' => '-',
                    '-' => '+',
                    '/' => '_',
                    '_' => '/',
                    _ => it,
                }
            )
        );

    /// <summary>consul-template puts the name of these functions before their errors.</summary>
    private static string Named(string function, Func<string> convert)
    {
        try
        {
            return convert();
        }
        catch (TemplateException failure)
        {
            throw new TemplateException($"{function}: {failure.Message}");
        }
    }
}
