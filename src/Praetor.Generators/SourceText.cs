using System.Text;

namespace Praetor.Generators;

/// <summary>C# text with indentation.</summary>
internal sealed class SourceText
{
    private readonly StringBuilder _text = new();
    private int _depth;

    public SourceText Line(string line)
    {
        if (line.Length > 0)
        {
            _text.Append(' ', 4 * _depth).Append(line);
        }

        _text.Append('\n');
        return this;
    }

    public SourceText Open(string line)
    {
        Line(line).Line("{");
        _depth++;
        return this;
    }

    public SourceText Close()
    {
        _depth--;
        return Line("}");
    }

    public override string ToString() => _text.ToString();
}
