using System.Text.Json;
using Praetor.Grpc.Protos;
using Praetor.Model.PeerStreams;

namespace Praetor.Server.Tests.PeerStreams;

/// <summary>A message of a stream between two servers of Consul 1.16.4.</summary>
internal sealed record RecordedMessage(int AfterMs, bool IsOfDialer, byte[] Bytes)
{
    public PeerMessage Message => PlayedPeer.Decode(Bytes);

    /// <summary>The bytes of a response's resource.</summary>
    public static string ResourceIn(byte[] response) =>
        Convert.ToHexString(ReplicationMessage.Parser.ParseFrom(response).Response.Resource.Value.Span);
}

/// <summary>Reads the recordings of peerings' streams.</summary>
internal static class RecordedStream
{
    public static IReadOnlyList<JsonElement> Calls { get; } = ReadRows("peerstream");

    /// <summary>Those in which the recorder has played the dialer.</summary>
    public static IReadOnlyList<JsonElement> Rejections { get; } = ReadRows("peerstream-errors");

    public static bool IsStream(JsonElement row) =>
        row.Text("method").EndsWith("StreamResources", StringComparison.Ordinal);

    public static List<RecordedMessage> ReadMessages(JsonElement call) =>
        [
            .. from it in call.GetProperty("messages").EnumerateArray()
            select new RecordedMessage(
                it.GetProperty("afterMs").GetInt32(),
                it.Text("dir") == "dialer to acceptor",
                Convert.FromHexString(it.Text("hex"))
            ),
        ];

    public static string Text(this JsonElement element, string name) => element.GetProperty(name).GetString() ?? "";

    private static List<JsonElement> ReadRows(string name) =>
        [.. File.ReadLines($"Captures/{name}.jsonl").Select(static line => JsonElement.Parse(line))];
}
