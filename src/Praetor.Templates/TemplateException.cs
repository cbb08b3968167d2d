namespace Praetor.Templates;

/// <summary>
/// A template is wrong, or its execution has failed. The message is Go's: <c>template: NAME:LINE: text</c> from
/// parsing, and <c>template: NAME:LINE:COLUMN: executing "NAME" at &lt;EXPRESSION&gt;: text</c> from executing. A
/// function throws it with the plain cause, and the execution adds the place.
/// </summary>
/// <param name="message">What is wrong.</param>
/// <param name="place">Where; null if a function throws it.</param>
public sealed class TemplateException(string message, TemplatePlace? place = null) : Exception(message)
{
    /// <summary>Where the template is wrong; null only while the exception is on its way out of a function.</summary>
    public TemplatePlace? Place { get; } = place;
}

/// <summary>A place in the text of a template.</summary>
/// <param name="Line">Counted from 1.</param>
/// <param name="Column">The bytes before it in its line, as Go counts.</param>
/// <param name="LineText">That line, without its end.</param>
public sealed record TemplatePlace(int Line, int Column, string LineText);
