using Praetor.Foundation.Network;

namespace Praetor.Http.Exchanges;

/// <summary>Where a request comes from, as its client or a proxy in front of the agent says.</summary>
internal static class ClientSource
{
    /// <summary>
    /// The first address of <c>X-Forwarded-For</c> if it is one, or else that of the connection; empty for a unix
    /// socket.
    /// </summary>
    public static string ReadAddress(ApiExchange exchange)
    {
        var forwarded = exchange.RequestHeaders["X-Forwarded-For"].ToString();
        var first = forwarded.Split(',', 2)[0].Trim();
        return IPText.TryParse(first, out var named) ? named.ToString() : exchange.ClientAddress?.ToString() ?? "";
    }
}
