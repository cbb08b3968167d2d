using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;
using Praetor.TestKit.Histories;

namespace Praetor.EndToEnd.Faults;

/// <summary>The key/value store of a real server, over its HTTP API.</summary>
internal sealed class HttpKvServer(AgentProcess server) : IKvServer
{
    // A client that waits for a stopped server would do nothing else.
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(3);

    public async Task<SeenKey?> ReadAsync(string key) =>
        await SendAsync(HttpMethod.Get, $"kv/{key}?consistent", "") switch
        {
            { Status: HttpStatusCode.OK } response => Parse(response.Body),
            { Status: HttpStatusCode.NotFound } => new SeenKey(null, null, 0),
            _ => null,
        };

    public Task<bool?> PutAsync(string key, string value) => WriteAsync(HttpMethod.Put, $"kv/{key}", value);

    public Task<bool?> DeleteAsync(string key) => WriteAsync(HttpMethod.Delete, $"kv/{key}", "");

    public Task<bool?> CompareAndSetAsync(string key, ulong version, string value) =>
        WriteAsync(HttpMethod.Put, string.Create(CultureInfo.InvariantCulture, $"kv/{key}?cas={version}"), value);

    public Task<bool?> AcquireAsync(string key, string session, string value) =>
        WriteAsync(HttpMethod.Put, $"kv/{key}?acquire={session}", value);

    public Task<bool?> ReleaseAsync(string key, string session, string value) =>
        WriteAsync(HttpMethod.Put, $"kv/{key}?release={session}", value);

    public async Task<string?> CreateSessionAsync()
    {
        const string Settings = $$"""{"Node":"{{FaultyCluster.ClientsNode}}","Checks":[],"LockDelay":"0s"}""";
        return await SendAsync(HttpMethod.Put, "session/create", Settings) is { Status: HttpStatusCode.OK } created
            ? JsonNode.Parse(created.Body)!["ID"]!.GetValue<string>()
            : null;
    }

    public Task<bool?> DestroySessionAsync(string session) =>
        WriteAsync(HttpMethod.Put, $"session/destroy/{session}", "");

    private async Task<bool?> WriteAsync(HttpMethod method, string path, string value) =>
        await SendAsync(method, path, value) is { Status: HttpStatusCode.OK } response
            ? response.Body.Trim() == "true"
            : null; // An error too may leave open what happened, such as a leadership lost in the middle.

    private async Task<(HttpStatusCode Status, string Body)?> SendAsync(HttpMethod method, string path, string body)
    {
        using var timeout = new CancellationTokenSource(ResponseTimeout);
        using var request = new HttpRequestMessage(method, $"/v1/{path}") { Content = new StringContent(body) };
        try
        {
            using var response = await server.Http.SendAsync(request, timeout.Token);
            return (response.StatusCode, await response.Content.ReadAsStringAsync(timeout.Token));
        }
        catch (Exception none) when (none is HttpRequestException or IOException or OperationCanceledException)
        {
            return null;
        }
    }

    private static SeenKey Parse(string body)
    {
        var entry = JsonNode.Parse(body)![0]!;
        var value = entry["Value"]?.GetValue<string>() ?? "";
        return new SeenKey(
            Encoding.UTF8.GetString(Convert.FromBase64String(value)),
            entry["Session"]?.GetValue<string>(),
            entry["ModifyIndex"]!.GetValue<ulong>()
        );
    }
}
