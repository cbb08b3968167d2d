using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Praetor.Foundation.Text;
using Praetor.Templates;
using Praetor.Templates.Values;

namespace Praetor.Renderer.Passes;

/// <summary>
/// Formats a template error: consul-template's message, followed by the position and the source line. Pure.
/// </summary>
internal static partial class ErrorText
{
    // Generated templates can be one long line. The message has the expression in any case.
    private const int LineLengthMax = 200;

    // The struct fields that hold secrets in the results of secret queries. All map values are secret too.
    private static readonly string[] SecretFields =
    [
        "Data",
        "Auth",
        "ClientToken",
        "WrapInfo",
        "Token",
        "Value",
        "PrivateKeyPEM",
    ];

    /// <param name="source">The template's name.</param>
    /// <param name="stage"><c>parse</c> or <c>execute</c>.</param>
    /// <param name="failure">What went wrong, and where.</param>
    /// <param name="secrets">The values of the secret queries that the template has used.</param>
    public static string Format(string source, string stage, TemplateException failure, IEnumerable<object?> secrets)
    {
        // Only the cause can contain a value, so only the cause is redacted. Otherwise a secret such as "1" would hide
        // the line number.
        var causeAt = failure.Message.IndexOf(">: ", StringComparison.Ordinal) + 1;
        var texts = secrets.SelectMany(CollectTexts).Where(static it => it.Length > 0).ToList();
        var (expression, cause) = (failure.Message[..causeAt], failure.Message[causeAt..]);
        var place = failure.Place is var (line, column, text)
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"\n    {source}:{line}:{column}: {text[..Math.Min(text.Length, LineLengthMax)].Trim()}"
            )
            : "";
        return $"{source}: {stage}: {expression}{Redact(cause, SecretRanges(cause, expression, texts))}{place}";
    }

    /// <summary>
    /// Finds the literal secrets in the cause, and the values that a function may have derived from a secret.
    /// </summary>
    private static IEnumerable<Range> SecretRanges(string cause, string expression, List<string> secrets)
    {
        foreach (var secret in secrets.SelectMany(static it => (string[])[it, GoQuote.QuoteWhole(it)[1..^1]]))
        {
            for (var end = 0; cause.IndexOf(secret, end, StringComparison.Ordinal) is >= 0 and var at; )
            {
                end = at + secret.Length;
                yield return at..end;
            }
        }

        foreach (var value in ShownValue().Matches(cause).Select(static it => it.Groups["value"]))
        {
            // Text that appears in the expression itself is not secret.
            if (secrets.Count > 0 && !expression.Contains(value.Value, StringComparison.Ordinal))
            {
                yield return value.Index..(value.Index + value.Length);
            }
        }
    }

    private static string Redact(string text, IEnumerable<Range> ranges)
    {
        var isHidden = new bool[text.Length];
        foreach (var range in ranges)
        {
            isHidden.AsSpan(range).Fill(true);
        }

        var shown = new StringBuilder();
        for (var at = 0; at < text.Length; at++)
        {
            shown.Append(
                !isHidden[at] ? text.AsSpan(at, 1)
                : at > 0 && isHidden[at - 1] ? ""
                : "[redacted]"
            );
        }

        return shown.ToString();
    }

    private static IEnumerable<string> CollectTexts(object? value) =>
        GoValues.ToScalar(value) switch
        {
            string text => [text],
            GoList list => list.Items.SelectMany(CollectTexts),
            // A version's metadata is not secret, and redacting its numbers would hide digits in the cause.
            GoMap map => map
                .Entries.Where(it => it.Key is not "metadata" || !map.Entries.ContainsKey("data"))
                .SelectMany(static it => CollectTexts(it.Value)),
            GoStruct record => record
                .Values.Where(
                    (field, at) =>
                        SecretFields.Contains(record.Type.Fields[at].Name)
                        || (field is string pem && pem.Contains("PRIVATE KEY", StringComparison.Ordinal))
                )
                .SelectMany(CollectTexts),
            _ => [],
        };

    /// <summary>Matches a value in an error's cause: in quotes, in backticks, or as the whole rest of the cause.</summary>
    [GeneratedRegex(
        @"(?<=iterate over |error calling sprig_fail: )(?<value>.+)|""(?<value>(?:[^""\\]|\\.)*)""|`(?<value>.*)`",
        RegexOptions.Singleline
    )]
    private static partial Regex ShownValue();
}
