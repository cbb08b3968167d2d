using System.IO.Compression;
using System.Text.Json;

namespace Praetor.Model.Tests.Captures;

/// <summary>
/// Bytes recorded from Consul: what its log, its snapshots and its RPC hold. Named by id in failures. The lists whose
/// names begin with <c>Later</c> come from Consul 1.19.2 and 1.22, and all others from Consul 1.16.4.
/// </summary>
/// <param name="Id">For example <c>raft-log/0031</c>.</param>
/// <param name="Kind">The command, record or method.</param>
/// <param name="Bytes">The message; for log entries after the type byte.</param>
/// <param name="Reply">The reply, where it is an RPC that succeeded.</param>
internal sealed record Capture(string Id, string Kind, byte[] Bytes, byte[]? Reply)
{
    private static readonly string DirectoryPath = Path.Combine(AppContext.BaseDirectory, "Captures");

    public static IReadOnlyList<Capture> Log { get; } = Load("raft-log.jsonl", "kind", "hex", skip: 1);

    /// <summary>
    /// The log's configuration entries, and its intentions without times: Praetor writes none with times.
    /// </summary>
    public static IReadOnlyList<Capture> MeshLog { get; } = Load("raft-log-mesh.jsonl", "kind", "hex", skip: 1);

    /// <summary>Intentions from requests and replies. The old table has them in the same form.</summary>
    public static IReadOnlyList<Capture> Intentions { get; } = Load("intentions.jsonl", "kind", "hex", skip: 0);

    public static IReadOnlyList<Capture> Snapshot { get; } = Load("snapshot.jsonl", "kind", "hex", skip: 0);

    public static IReadOnlyList<Capture> Rpc { get; } = [.. Load("rpc.jsonl", "method", "request", skip: 0), .. Load("acl.jsonl", "method", "request", skip: 0)];

    public static IReadOnlyList<Capture> ConfigEntries { get; } =
        Load("configentry.jsonl", "method", "request", skip: 0);

    /// <summary>One call of <c>AutoEncrypt.Sign</c>, and one of <c>AutoConfig.InitialConfiguration</c>.</summary>
    public static IReadOnlyList<Capture> AutoConfig { get; } = Load("autoconfig.jsonl", "method", "request", skip: 0);

    public static IReadOnlyList<Capture> LaterLog { get; } = Load("later-raft-log.jsonl.gz", "kind", "hex", skip: 1);

    public static IReadOnlyList<Capture> LaterSnapshot { get; } = Load("later-snapshot.jsonl.gz", "kind", "hex", skip: 1);

    public static IReadOnlyList<Capture> LaterRpc { get; } = Load("later-rpc.jsonl.gz", "method", "request", skip: 0);

    private static List<Capture> Load(string file, string kind, string bytes, int skip)
    {
        var captures = new List<Capture>();
        using var stored = File.OpenRead(Path.Combine(DirectoryPath, file));
        using var lines = new StreamReader(Path.GetExtension(file) == ".gz" ? new GZipStream(stored, CompressionMode.Decompress) : stored);
        while (lines.ReadLine() is { } line)
        {
            using var row = JsonDocument.Parse(line);
            var root = row.RootElement;
            captures.Add(
                new Capture(
                    Text(root, "id")!,
                    Text(root, kind)!,
                    Convert.FromHexString(Text(root, bytes)!)[skip..],
                    Text(root, "reply") is { } reply ? Convert.FromHexString(reply) : null
                )
            );
        }

        return captures;
    }

    private static string? Text(JsonElement row, string name) =>
        row.TryGetProperty(name, out var value) ? value.GetString() : null;
}
