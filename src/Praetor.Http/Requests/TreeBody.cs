using Praetor.Foundation.Hcl;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Serving;

namespace Praetor.Http.Requests;

/// <summary>
/// A JSON body that is read as a tree, for endpoints that convert types and accept keys with underscores.
/// </summary>
internal static class TreeBody
{
    /// <summary>If the body is too large or malformed, responds with an error and returns null.</summary>
    public static async ValueTask<ValueNode?> ReadAsync(ApiExchange exchange, ApiSettings settings)
    {
        var body = await exchange.ReadBodyAsync(settings.BodySizeMax);
        if (body.Bytes is null)
        {
            await exchange.RespondTooLargeAsync(body, settings.BodySizeMax);
            return null;
        }

        try
        {
            return JsonTree.ReadFirst(body.Bytes);
        }
        catch (JsonFormatException malformed)
        {
            await RejectAsync(exchange, malformed.Message);
            return null;
        }
    }

    public static ValueTask RejectAsync(ApiExchange exchange, string fault) =>
        exchange.RespondBadRequestAsync($"Request decoding failed: {fault}");
}
