using Praetor.Foundation.Text;

namespace Praetor.Templates.Syntax;

/// <summary>Holds the text of a template, and converts offsets to lines and columns for error messages.</summary>
internal sealed record SourceText(string Name, string Text)
{
    /// <summary>Creates a parse error at a character offset.</summary>
    public TemplateException ParseError(int offset, string cause)
    {
        var place = Locate(offset);
        return new TemplateException($"template: {Name}:{place.Line}: {cause}", place);
    }

    /// <summary>Creates an execution error for an expression in the named template.</summary>
    public TemplateException RunError(Extent at, string template, string cause)
    {
        var place = Locate(at.Position);
        return new TemplateException(
            $"template: {Name}:{place.Line}:{place.Column}: executing {GoQuote.Quote(template)} at <{GetText(at)}>: {cause}",
            place
        );
    }

    public string GetText(Extent extent) => Text[extent.Start..extent.End];

    private TemplatePlace Locate(int offset)
    {
        var before = Text.AsSpan(0, offset);
        var start = before.LastIndexOf('\n') + 1;
        var end = Text.IndexOf('\n', offset);
        return new TemplatePlace(
            before.Count('\n') + 1,
            GoString.Length(Text[start..offset]),
            Text[start..(end < 0 ? Text.Length : end)]
        );
    }
}

/// <summary>The source range of an expression, and the offset at which its errors are reported.</summary>
/// <param name="Start">The offset of its first character.</param>
/// <param name="End">The offset after its last character.</param>
/// <param name="Position">
/// The offset for errors, usually the start. For <c>$a.B</c> and <c>.A.B</c>, Go reports the offset of <c>.B</c>.
/// </param>
internal readonly record struct Extent(int Start, int End, int Position);
