using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Praetor.Model.Json;

namespace Praetor.Cli.Snapshots;

/// <summary>Shows what an archive holds, as tables or as JSON.</summary>
internal static class ArchiveReport
{
    // Consul's tables have a margin of one space, and six spaces between columns.
    private const int Gap = 6;
    private const string Rule = "----";

    public static string Pretty(ArchiveMeta meta, IReadOnlyList<RecordCount> types, IReadOnlyList<RecordCount>? keys)
    {
        var text = new StringBuilder();
        Write(
            text,
            [
                ["ID", meta.Id],
                ["Size", Number(meta.Size)],
                ["Index", Number((long)meta.Index)],
                ["Term", Number((long)meta.Term)],
                ["Version", Number(meta.Version)],
            ]
        );
        text.Append('\n');
        Write(text, Table("Type", types));
        if (keys is not null)
        {
            text.Append('\n');
            Write(text, Table("Key Name", keys));
        }

        return text.ToString();
    }

    public static byte[] Json(ArchiveMeta meta, IReadOnlyList<RecordCount> types, IReadOnlyList<RecordCount>? keys)
    {
        var output = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(output, GoJson.Pretty with { IndentSize = 3 }))
        {
            json.WriteStartObject();
            json.WriteStartObject("Meta");
            json.WriteString("ID", meta.Id);
            json.WriteNumber("Size", meta.Size);
            json.WriteNumber("Index", meta.Index);
            json.WriteNumber("Term", meta.Term);
            json.WriteNumber("Version", meta.Version);
            json.WriteEndObject();
            Write(json, "Stats", types);
            Write(json, "StatsKV", keys);
            json.WriteNumber("TotalSize", types.Sum(type => type.Sum));
            json.WriteNumber("TotalSizeKV", keys?.Sum(key => key.Sum) ?? 0);
            json.WriteEndObject();
        }

        output.Write("\n"u8);
        return output.WrittenSpan.ToArray();
    }

    private static List<string[]> Table(string title, IReadOnlyList<RecordCount> counts) =>
        [
            [title, "Count", "Size"],
            [Rule, Rule, Rule],
            .. counts.Select(count => new[] { count.Name, Number(count.Count), Size(count.Sum) }),
            [Rule, Rule, Rule],
            ["Total", "", Size(counts.Sum(count => count.Sum))],
        ];

    private static void Write(StringBuilder text, List<string[]> rows)
    {
        foreach (var row in rows)
        {
            text.Append(' ');
            for (var column = 0; column < row.Length; column++)
            {
                var width = column == row.Length - 1 ? 0 : rows.Max(other => other[column].Length) + Gap;
                text.Append(row[column].PadRight(width));
            }

            text.Append('\n');
        }
    }

    private static void Write(Utf8JsonWriter json, string name, IReadOnlyList<RecordCount>? counts)
    {
        if (counts is null)
        {
            json.WriteNull(name);
            return;
        }

        json.WriteStartArray(name);
        foreach (var count in counts)
        {
            json.WriteStartObject();
            json.WriteString("Name", count.Name);
            json.WriteNumber("Sum", count.Sum);
            json.WriteNumber("Count", count.Count);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private static string Number(long value) => value.ToString(CultureInfo.InvariantCulture);

    private static string Size(long bytes)
    {
        string[] units = ["KB", "MB", "GB", "TB"];
        var (size, unit) = ((double)bytes, -1);
        for (; size >= 1024 && unit < units.Length - 1; size /= 1024)
        {
            unit++;
        }

        return unit < 0 ? $"{Number(bytes)}B" : size.ToString("0.#", CultureInfo.InvariantCulture) + units[unit];
    }
}
