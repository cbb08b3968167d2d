using System.Buffers;
using System.Text;
using Microsoft.AspNetCore.Http;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Network;
using Praetor.Http.Exchanges;

namespace Praetor.Http.Serving;

/// <summary>
/// Prevents other sites from using an agent through a visitor's browser. Without ACLs, or with a default token, the
/// browser's network access would be enough for such an attack.
/// </summary>
internal static class BrowserRules
{
    // A site cannot register a name under these domains in the public DNS.
    private static readonly string[] PrivateDomains = ["localhost", "localdomain", "local", "internal", "home.arpa"];

    private static readonly SearchValues<char> AddressCharacters = SearchValues.Create("0123456789.:");

    /// <summary>
    /// Whether the <c>Host</c> header is allowed. With DNS rebinding, a site points its own name at the agent, and only
    /// this header reveals the attack. IP addresses, <c>localhost</c> and Unix sockets are not affected.
    /// Neither is a request without the header, which a browser always sends.
    /// </summary>
    public static bool HasAllowedHost(ApiExchange exchange, ApiSettings settings)
    {
        var header = exchange.RequestHeaders.Host.ToString();

        // Most clients send an IPv4 address, which this test accepts without an allocation.
        if (exchange.ClientAddress is null || !header.AsSpan().ContainsAnyExcept(AddressCharacters))
        {
            return true;
        }

        var host = new HostString(header).Host;
        if (Ascii.EqualsIgnoreCase(host, "localhost") || IPText.TryParseHost(host, out _))
        {
            return true;
        }

        return settings.AllowedHosts.Count > 0
            ? IsListed(host, settings) || IsListed(host.TrimEnd('.'), settings)
            : !ReliesOnLoopback(exchange, settings) || IsPrivate(host.TrimEnd('.'), settings);
    }

    /// <summary>
    /// Whether only the loopback address protects the agent on this connection. Clients of other addresses use names
    /// that the agent cannot know. With TLS, a browser rejects the agent's certificate for a foreign name.
    /// </summary>
    private static bool ReliesOnLoopback(ApiExchange exchange, ApiSettings settings) =>
        exchange.LocalAddress?.IsLoopback() == true
        && !exchange.UsesTls
        && !(settings.DeniesByDefault && string.IsNullOrEmpty(settings.AgentTokens?[AgentTokenKind.Default]));

    /// <summary>Whether the name is one that a foreign site cannot own.</summary>
    private static bool IsPrivate(string host, ApiSettings settings) =>
        !host.Contains('.', StringComparison.Ordinal)
        || Ascii.EqualsIgnoreCase(host, settings.HostName)
        || PrivateDomains
            .Concat(settings.DnsDomains)
            .Any(domain => host.EndsWith($".{domain.Trim('.')}", StringComparison.OrdinalIgnoreCase));

    /// <summary>
    /// Whether a browser marks the request as sent by a page of another origin, which the operator has not allowed by
    /// CORS.
    /// </summary>
    /// <remarks>
    /// Browsers send <c>Sec-Fetch-Site</c> only to HTTPS and to loopback, and <c>Origin</c> with every write. A page
    /// can set neither, nor <c>X-Forwarded-Host</c> unless CORS allows it. Other clients send none of them.
    /// </remarks>
    public static bool IsFromOtherSite(ApiExchange exchange, ApiSettings settings)
    {
        var headers = exchange.RequestHeaders;
        var origin = headers.Origin.ToString();
        var isOther = headers["Sec-Fetch-Site"].ToString() switch
        {
            "same-origin" or "none" => false,
            "" => origin.Length > 0 && !IsOwn(origin, headers, settings),
            _ => true,
        };
        return isOther
            && !settings.ResponseHeaders.Any(it =>
                Ascii.EqualsIgnoreCase(it.Key, "Access-Control-Allow-Origin") && (it.Value == "*" || it.Value == origin)
            );
    }

    // A proxy in front of the web UI may replace the Host header, or remove its port.
    private static bool IsOwn(string origin, IHeaderDictionary headers, ApiSettings settings)
    {
        if (origin.Split("://") is not [_, var hostAndPort])
        {
            return false;
        }

        var host = new HostString(hostAndPort).Host;
        bool IsNamedBy(string header) =>
            Ascii.EqualsIgnoreCase(header, hostAndPort) || Ascii.EqualsIgnoreCase(header, host);
        string[] named = [headers.Host.ToString(), headers["X-Forwarded-Host"].ToString()];

        // The list has no ports. If a header has this name with another port, the page belongs to another server on the
        // same machine.
        var hasOtherPort = named.Any(it => Ascii.EqualsIgnoreCase(new HostString(it).Host, host));
        return host.Length > 0 && (named.Any(IsNamedBy) || (IsListed(host, settings) && !hasOtherPort));
    }

    private static bool IsListed(string host, ApiSettings settings) =>
        settings.AllowedHosts.Any(allowed => Ascii.EqualsIgnoreCase(allowed, host));
}
