namespace Praetor.Model.Diagnosis;

/// <summary>
/// Quotes a name for a command that a finding suggests. A service can choose some of these names, and the operator
/// pastes the command into a shell that may hold the management token.
/// </summary>
public static class ShellWord
{
    /// <summary>Returns a text that a POSIX shell reads as exactly one word. An ordinary name stays as it is.</summary>
    public static string Of(string text) =>
        text.Length > 0 && text.All(static it => char.IsAsciiLetterOrDigit(it) || it is '-' or '_' or '.' or '/')
            ? text
            : $"'{text.Replace("'", "'\\''", StringComparison.Ordinal)}'";
}
