namespace Praetor.Templates;

/// <summary>
/// A template is invalid, or its execution failed. The message has Go's format: <c>template: NAME:LINE: text</c> for
/// parsing, and <c>template: NAME:LINE:COLUMN: executing "NAME" at &lt;EXPRESSION&gt;: text</c> for execution. A
/// function throws this exception with only the cause, and the execution adds the location.
/// </summary>
/// <param name="message">What is wrong.</param>
/// <param name="place">The location of the error, or null if a function throws the exception.</param>
public sealed class TemplateException(string message, TemplatePlace? place = null) : Exception(message)
{
    /// <summary>The location of the error. It is always set when parsing or executing a template throws.</summary>
    public TemplatePlace? Place { get; } = place;

    /// <summary>Whether a function has reached one of Praetor's own limits, whose messages all start alike.</summary>
    internal bool IsLimitExceeded => Message.StartsWith("exceeded max", StringComparison.Ordinal);
}

/// <summary>A place in the text of a template.</summary>
/// <param name="Line">Counted from 1.</param>
/// <param name="Column">The zero-based byte offset within the line, as in Go.</param>
/// <param name="LineText">The text of the line, without its line feed.</param>
public sealed record TemplatePlace(int Line, int Column, string LineText);
