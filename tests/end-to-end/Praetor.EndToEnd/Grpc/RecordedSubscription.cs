using System.Text.Json;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Grpc;

/// <summary>A subscription as a real Consul served it, with what was done before and meanwhile.</summary>
/// <param name="Before">HTTP requests before the subscription.</param>
/// <param name="Request">The request message in hex.</param>
/// <param name="During">HTTP requests while it was open.</param>
/// <param name="Responses">The messages in hex, and the status if the server ended it.</param>
internal sealed record RecordedSubscription(
    IReadOnlyList<string> Before,
    string Request,
    IReadOnlyList<string> During,
    IReadOnlyList<string> Responses
)
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web);

    public static IReadOnlyDictionary<int, RecordedSubscription> ReadAll() =>
        File.ReadLines(Path.Combine(Repository.Root, "tests/unit/Praetor.Grpc.Tests/Captures/subscriptions.jsonl"))
            .Select(static line => JsonElement.Parse(line))
            .Where(static row => row.GetProperty("id").GetString()!.StartsWith("subscribe/", StringComparison.Ordinal))
            .ToDictionary(static row => int.Parse(row.GetProperty("id").GetString()![^4..]), Read);

    private static RecordedSubscription Read(JsonElement row) =>
        new(
            row.GetProperty("before").Deserialize<string[]>(Options)!,
            row.GetProperty("request").GetString()!,
            row.GetProperty("during").Deserialize<string[]>(Options)!,
            [
                .. row.GetProperty("responses").Deserialize<string[]>(Options)!,
                .. row.GetProperty("status") is { ValueKind: JsonValueKind.Object } status
                    ? [$"{status.GetProperty("code").GetInt32()} {status.GetProperty("message").GetString()}"]
                    : Array.Empty<string>(),
            ]
        );
}
