using System.Text;
using Praetor.Model;

namespace Praetor.Cli.Acl;

/// <summary>Lines of labels and values, with the values in one column.</summary>
internal sealed class TextBlock(int column = 14, string indent = "")
{
    private readonly StringBuilder _text = new();

    /// <summary>An entry of a list: indented below its name.</summary>
    public static TextBlock Below(string name)
    {
        var block = new TextBlock(indent: "   ");
        block._text.Append(name).Append(":\n");
        return block;
    }

    public TextBlock Line(string line)
    {
        _text.Append(indent).Append(line).Append('\n');
        return this;
    }

    public TextBlock Add(string label, string value) => Line($"{label}: ".PadRight(column) + value);

    public TextBlock AddAny(string label, string value) => value.Length == 0 ? this : Add(label, value);

    /// <summary>Adds a heading with indented lines, or nothing if there are no lines.</summary>
    public TextBlock AddSection(string heading, IEnumerable<string> lines)
    {
        foreach (var (position, line) in lines.Index())
        {
            (position == 0 ? Line(heading + ":") : this).Line("   " + line);
        }

        return this;
    }

    public TextBlock AddMeta(bool isShown, IRaftIndexed value, byte[]? hash = null) =>
        isShown
            ? AddAny("Hash", Convert.ToHexStringLower(hash ?? []))
                .Add("Create Index", $"{value.CreateIndex}")
                .Add("Modify Index", $"{value.ModifyIndex}")
            : this;

    public override string ToString() => _text.ToString();
}
