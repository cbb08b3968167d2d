using Praetor.Foundation.Text;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Sprig;

/// <summary>
/// Sprig's regular expressions. The text is their second argument, so a piped value is the replacement or the count.
/// </summary>
internal static class SprigPatterns
{
    public static void AddTo(FunctionSet sprig) =>
        sprig
            .Add(
                "regexMatch",
                static (CancellationToken token, string pattern, string text) =>
                    Patterns.IsFound(Patterns.Read(pattern), text, token)
            )
            .FailingOnlyAsMust("regexMatch", false)
            .Add(
                "regexFind",
                static (CancellationToken token, string pattern, string text) =>
                    Patterns.FindAll(Patterns.Read(pattern), text, token).FirstOrDefault("")
            )
            .Add(
                "regexFindAll",
                static (CancellationToken token, string pattern, string text, nint count) =>
                    FindAll(Patterns.Read(pattern), text, count, token)
            )
            .Add(
                "regexReplaceAll",
                static (CancellationToken token, string pattern, string text, string with) =>
                    Patterns.Replace(Patterns.Read(pattern), text, with, token)
            )
            .Add(
                "regexReplaceAllLiteral",
                static (CancellationToken token, string pattern, string text, string with) =>
                    Patterns.Replace(Patterns.Read(pattern), text, GoStrings.Replace(with, "$", "$$"), token)
            )
            .Add(
                "regexSplit",
                static (CancellationToken token, string pattern, string text, nint count) =>
                    Split(pattern, text, count, token)
            )
            .AlsoAsMust("regexFind", "regexFindAll", "regexReplaceAll", "regexReplaceAllLiteral", "regexSplit")
            .Add(
                "regexQuoteMeta",
                static (string text) =>
                    string.Concat(text.Select(static it => @"\.+*?()|[]{}^$".Contains(it) ? $"\\{it}" : $"{it}"))
            );

    private static GoList FindAll(GoPattern pattern, string text, nint count, CancellationToken cancellationToken)
    {
        string[] found =
        [
            .. Patterns
                .FindAll(pattern, text, cancellationToken)
                .Take(count < 0 ? int.MaxValue : int.CreateSaturating(count)),
        ];
        return new GoList(GoType.StringList, found.Length == 0 ? null : found);
    }

    private static object? Split(string expression, string text, nint count, CancellationToken cancellationToken)
    {
        var pattern = Patterns.Read(expression);
        return count == 0
            ? GoType.StringList.Zero
            : GoValues.ToList(
                text.Length == 0 && expression.Length > 0
                    ? [""]
                    : Patterns.Split(pattern, text, count, cancellationToken)
            );
    }
}
