namespace Praetor.Model.Diagnosis;

/// <summary>
/// Quotes a name for a command that a finding suggests. A service can choose some of these names, and the operator
/// pastes the command into a shell that may hold the management token.
/// </summary>
public static class ShellWord
{
    /// <summary>
    /// Returns all positional arguments of a command. Quotes do not keep a command from reading a name such as
    /// <c>-http-addr=HOST</c> as a flag, so <c>--</c> comes first if any name begins with a hyphen.
    /// </summary>
    public static string QuoteArguments(params string[] names) =>
        (names.Any(static it => it.StartsWith('-')) ? "-- " : "") + string.Join(' ', names.Select(Quote));

    /// <summary>
    /// Returns a text that a POSIX shell reads as exactly one word. Use it only for the value of a flag.
    /// </summary>
    public static string Quote(string text) =>
        text.Length > 0 && text.All(static it => char.IsAsciiLetterOrDigit(it) || it is '-' or '_' or '.' or '/')
            ? text
            : $"'{text.Replace("'", "'\\''", StringComparison.Ordinal)}'";
}
