using System.Text.Json;
using Praetor.Foundation.Flags;
using Praetor.Model.Json;

namespace Praetor.Cli.Output;

/// <summary>The flag <c>-format</c> of a command that prints a table, and for which Consul has no JSON form.</summary>
public sealed class TableFormat
{
    public TableFormat(GoFlagSet flags) =>
        flags.AddReader(
            "format",
            "string",
            "The format of the output, pretty or json.",
            text =>
            {
                IsJson = text == "json";
                return IsJson || text == "pretty" ? null : "must be pretty or json";
            }
        );

    public bool IsJson { get; private set; }

    /// <summary>
    /// Prints a table, or a JSON array with one object per row. The keys are the headings without spaces, and all
    /// values are strings.
    /// </summary>
    /// <param name="rows">The headings first.</param>
    public void Write(CommandOutput output, IReadOnlyList<IReadOnlyList<string>> rows)
    {
        if (!IsJson)
        {
            output.Write(Columns.Format(rows));
            return;
        }

        using var json = new Utf8JsonWriter(output.Unbuffered, GoJson.Pretty);
        json.WriteStartArray();
        foreach (var row in rows.Skip(1))
        {
            json.WriteStartObject();
            foreach (var (heading, cell) in rows[0].Zip(row))
            {
                json.WriteString(heading.Replace(" ", "", StringComparison.Ordinal), cell);
            }

            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.Flush();
        output.WriteLine("");
    }

    /// <summary>Prints untrusted cells. In a table, they are sanitized with <see cref="Columns.Printable"/>.</summary>
    public void WriteUntrusted(CommandOutput output, IReadOnlyList<IReadOnlyList<string>> rows) =>
        Write(output, IsJson ? rows : [.. rows.Select(static row => row.Select(Columns.Printable).ToList())]);
}
