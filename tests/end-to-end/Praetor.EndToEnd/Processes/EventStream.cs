using System.Text.Json.Nodes;

namespace Praetor.EndToEnd.Processes;

/// <summary>Reads the server-sent events of a response, and owns the response.</summary>
internal sealed class EventStream(HttpResponseMessage response) : IDisposable
{
    private readonly StreamReader _lines = new(response.EnsureSuccessStatusCode().Content.ReadAsStream());

    public string Cursor { get; private set; } = "";

    /// <summary>Returns the events up to the first with a name, or to the end of the stream. It skips heartbeats.</summary>
    public async Task<List<(string Name, JsonNode Data)>> ReadUntilAsync(string last)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        List<(string, JsonNode)> events = [];
        var name = "";
        while (await _lines.ReadLineAsync(deadline.Token) is { } line && (line.Length > 0 || name != last))
        {
            switch (line.Split(": ", 2))
            {
                case ["event", var text]:
                    name = text;
                    break;
                case ["data", var json] when name != "heartbeat":
                    events.Add((name, JsonNode.Parse(json)!));
                    break;
                case ["id", var id]:
                    Cursor = id;
                    break;
            }
        }

        return events;
    }

    public void Dispose()
    {
        _lines.Dispose();
        response.Dispose();
    }
}
