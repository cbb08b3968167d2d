using System.Globalization;
using Praetor.Cli.Output;

namespace Praetor.Cli.Running;

/// <summary>Collects the settings in which an existing object differs from the object that a command describes.</summary>
public sealed class Differences
{
    private readonly List<string> _lines = [];

    public bool IsEmpty => _lines.Count == 0;

    /// <summary>Compares two values by their text, which the error shows. Do not pass a secret.</summary>
    /// <param name="setting">A flag, or a noun with its article.</param>
    public Differences Compare<T>(string setting, T existing, T wanted) =>
        AddIf(Format(existing) != Format(wanted), $"{setting} is {Format(existing)}, not {Format(wanted)}");

    public Differences AddIf(bool differs, string description)
    {
        if (differs)
        {
            _lines.Add($"  {Columns.Printable(description)}\n");
        }

        return this;
    }

    /// <param name="problem">The start of the error, such as <c>web already exists</c>.</param>
    /// <param name="advice">The end of the error.</param>
    /// <exception cref="CommandException">There is a difference.</exception>
    public void RequireNone(string problem, string advice)
    {
        if (!IsEmpty)
        {
            throw new CommandException($"{problem}, but with other settings:\n{string.Concat(_lines)}{advice}");
        }
    }

    private static string Format<T>(T value) =>
        value switch
        {
            bool isOn => isOn ? "on" : "off",
            null or "" => "not set",
            _ => string.Create(CultureInfo.InvariantCulture, $"{value}"),
        };
}
