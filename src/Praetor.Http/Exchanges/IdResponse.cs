namespace Praetor.Http.Exchanges;

/// <summary>Writes the response to a request that created an object: <c>{"ID": "..."}</c>.</summary>
internal static class IdResponse
{
    public static ValueTask RespondWithIdAsync(this ApiExchange exchange, string id) =>
        exchange.RespondWithJsonAsync(
            id,
            static (json, it) =>
            {
                json.WriteStartObject();
                json.WriteString("ID", it);
                json.WriteEndObject();
            }
        );
}
