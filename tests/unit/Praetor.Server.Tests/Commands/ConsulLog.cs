using System.Text.Json;
using Praetor.Consensus;
using Praetor.Consensus.Log;

namespace Praetor.Server.Tests.Commands;

/// <summary>
/// The log of a Consul 1.16.4 server that used nearly every feature: complete up to entry 324, afterwards without
/// entries of which there are many more of the same kind.
/// </summary>
internal static class ConsulLog
{
    /// <summary>The entries, in order.</summary>
    public static IReadOnlyList<LogEntry> Entries { get; } = [.. Rows("raft-log.jsonl").Select(ReadEntry)];

    /// <summary>The lines of a captured log, one for each entry.</summary>
    public static IEnumerable<JsonElement> Rows(string file) =>
        File.ReadLines(Path.Combine(AppContext.BaseDirectory, "Captures", file))
            .Select(line => JsonElement.Parse(line));

    public static LogEntry ReadEntry(JsonElement entry) =>
        new()
        {
            Index = new LogIndex(entry.GetProperty("index").GetUInt64()),
            Term = new Term(entry.GetProperty("term").GetUInt64()),
            Type = (LogEntryType)entry.GetProperty("type").GetByte(),
            Data = Data(entry),
            Extensions = Bytes(entry, "extensions"),
        };

    /// <summary>Long values are one byte over and over; the file has them as that byte and a count.</summary>
    private static byte[] Data(JsonElement entry)
    {
        var data = Bytes(entry, "data");
        if (!entry.TryGetProperty("fill", out var fill))
        {
            return data;
        }

        var filling = new byte[fill[1].GetInt32()];
        Array.Fill(filling, Convert.FromHexString(fill[0].GetString()!)[0]); // A text in each such line.
        return [.. data, .. filling, .. Bytes(entry, "tail")];
    }

    public static byte[] Bytes(JsonElement entry, string name) =>
        entry.TryGetProperty(name, out var hex) && hex.GetString() is { } text ? Convert.FromHexString(text) : [];
}
