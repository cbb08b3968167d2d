namespace Praetor.Http.Exchanges;

/// <summary>Answers a request that created something: <c>{"ID": "..."}</c>.</summary>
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
