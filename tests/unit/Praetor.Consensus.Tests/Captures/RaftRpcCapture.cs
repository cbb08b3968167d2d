using System.Text.Json;
using Praetor.Consensus.Transport.Messages;

namespace Praetor.Consensus.Tests.Captures;

/// <summary>A Raft request between servers, and its response.</summary>
/// <param name="Id">The capture's name.</param>
/// <param name="Rpc">The byte before the request.</param>
/// <param name="Request">Null where Consul did not write it.</param>
/// <param name="Response">Null where Consul did not write it.</param>
internal sealed record RaftRpcCapture(string Id, RaftRpc Rpc, byte[]? Request, byte[]? Response)
{
    public override string ToString() => Id;

    public static IEnumerable<RaftRpcCapture> All() =>
        ((string[])["raft.jsonl", "raft-more.jsonl"])
            .SelectMany(file => File.ReadLines(Path.Combine(AppContext.BaseDirectory, "Captures", file)))
            .Select(Read);

    private static RaftRpcCapture Read(string line)
    {
        using var json = JsonDocument.Parse(line);
        var row = json.RootElement;
        var real = row.TryGetProperty("real", out var side) ? side.GetString() : null;
        var request = Convert.FromHexString(row.GetProperty("requestHex").GetString()!);
        return new RaftRpcCapture(
            row.GetProperty("id").GetString()!,
            (RaftRpc)request[0],
            real == "response" ? null : request[1..],
            real == "request" ? null : Convert.FromHexString(row.GetProperty("responseHex").GetString()!)
        );
    }
}
