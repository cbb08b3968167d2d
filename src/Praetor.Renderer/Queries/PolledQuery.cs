using System.Text.Json;

namespace Praetor.Renderer.Queries;

/// <summary>A query that is polled, because its endpoint has no index to block on.</summary>
/// <param name="name">See <see cref="Query"/>.</param>
/// <param name="server">The server that receives the requests.</param>
/// <param name="read">Gives the JSON, and the time until the next request.</param>
/// <param name="decode">Converts the JSON to the query's value.</param>
internal sealed class PolledQuery(
    string name,
    ServerKind server,
    Func<Servers, CancellationToken, Task<(byte[] Body, TimeSpan Pause)>> read,
    Func<JsonElement, object?> decode
) : Query(name, server)
{
    public override async Task<Reading> ReadAsync(Servers servers, ulong index, CancellationToken cancellationToken)
    {
        var (body, pause) = await read(servers, cancellationToken);
        return new Reading(body, index + 1, pause);
    }

    public override object? Decode(byte[] body) => JsonRecords.Parse(body, decode);
}
