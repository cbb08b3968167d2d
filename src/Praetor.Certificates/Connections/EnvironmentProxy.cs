using System.Globalization;
using System.Net;
using Praetor.Foundation.Network;

namespace Praetor.Certificates.Connections;

/// <summary>
/// Chooses the proxy of an HTTP request from <c>HTTP_PROXY</c>, <c>HTTPS_PROXY</c> and <c>NO_PROXY</c>, by the rules of
/// https://pkg.go.dev/golang.org/x/net/http/httpproxy. .NET's own rules would send tokens to a proxy that the operator
/// has excluded, because they lack loopback addresses, networks, ports and wildcards. Thread-safe.
/// </summary>
/// <param name="readVariable">Returns an environment variable, or null.</param>
public sealed class EnvironmentProxy(Func<string, string?> readVariable) : IWebProxy, ICredentials
{
    private readonly Server? _http = Server.Create(ReadEitherCase(readVariable, "HTTP_PROXY"));
    private readonly Server? _https = Server.Create(ReadEitherCase(readVariable, "HTTPS_PROXY"));
    private readonly string[] _exclusions = ReadEitherCase(readVariable, "NO_PROXY")
        .ToLowerInvariant()
        .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>
    /// Stands for a proxy whose URL is invalid, and accepts no connection. If <see cref="GetProxy"/> threw an exception
    /// instead, .NET would connect directly.
    /// </summary>
    internal static Uri Invalid { get; } = new("http://127.0.0.1:0");

    /// <summary>The proxies in the environment of this process.</summary>
    public static EnvironmentProxy Current { get; } = new(Environment.GetEnvironmentVariable);

    /// <summary>The user and the password in the URL of each proxy. They cannot be replaced.</summary>
    public ICredentials? Credentials
    {
        get => this;
        set => throw new NotSupportedException("The credentials of a proxy come from its URL.");
    }

    /// <summary>Returns the proxy's URL without its credentials, or null for a direct connection.</summary>
    public Uri? GetProxy(Uri destination)
    {
        var server = destination.Scheme == Uri.UriSchemeHttps ? _https : _http;
        return server is null || IsExcluded(destination) ? null : server.Url;
    }

    /// <inheritdoc/>
    public bool IsBypassed(Uri host) => GetProxy(host) is null;

    /// <summary>
    /// Returns credentials only for Basic authentication and for SOCKS, as in Consul. .NET chooses the strongest scheme
    /// that has credentials, such as NTLM, and does not fall back to Basic if that scheme fails.
    /// </summary>
    public NetworkCredential? GetCredential(Uri uri, string authType) =>
        authType.ToLowerInvariant() is "basic" or "socks5"
            ? new[] { _https, _http }.FirstOrDefault(it => it?.Url == uri && it.Credential is not null)?.Credential
            : null;

    private static string ReadEitherCase(Func<string, string?> readVariable, string name) =>
        readVariable(name) is { Length: > 0 } value ? value : readVariable(name.ToLowerInvariant()) ?? "";

    private bool IsExcluded(Uri destination)
    {
        var host = destination.IdnHost;
        var port = string.Create(CultureInfo.InvariantCulture, $":{destination.Port}");
        var entries = _exclusions.Select(entry => RemovePort(entry, port));
        if (!IPText.TryParseHost(host, out var parsed))
        {
            return host == "localhost" || entries.Any(entry => MatchesName(entry, host));
        }

        var address = parsed.Unmap();
        return address.IsLoopback() || entries.Any(entry => MatchesAddress(entry, address));
    }

    /// <summary>An entry with another port stays unchanged, and then matches no host.</summary>
    private static string RemovePort(string entry, string port)
    {
        var isBareIPv6 = !entry.StartsWith('[') && entry.AsSpan().Count(':') > 1;
        return !isBareIPv6 && entry.EndsWith(port, StringComparison.Ordinal)
            ? entry[..^port.Length].Trim('[', ']')
            : entry;
    }

    private static bool MatchesName(string entry, string host) =>
        entry switch
        {
            "*" => true,
            ['*', '.', ..] or ['.', ..] => host.EndsWith(entry.TrimStart('*'), StringComparison.Ordinal),
            _ => host == entry || host.EndsWith($".{entry}", StringComparison.Ordinal),
        };

    private static bool MatchesAddress(string entry, IPAddress address) =>
        entry == "*"
        || (IPText.TryParseNetwork(entry, out var network) && network.Contains(address))
        || (IPText.TryParse(entry, out var single) && single.Equals(address));

    private sealed record Server(Uri Url, NetworkCredential? Credential)
    {
        private const int SocksPort = 1080;

        /// <summary>Returns null for an empty value.</summary>
        public static Server? Create(string value)
        {
            var (scheme, rest) = value.Split("://", 2) is [var first, var second] ? (first, second) : ("", value);
            scheme = scheme.ToLowerInvariant() switch
            {
                "https" => "https",
                "socks5" or "socks5h" => "socks5",
                _ => "http",
            };

            // A password may contain "@". The URL omits the password, because .NET quotes that URL in its errors.
            var at = rest.LastIndexOf('@');
            if (!Uri.TryCreate($"{scheme}://{rest[(at + 1)..]}", UriKind.Absolute, out var url) || url.Host == "")
            {
                return string.IsNullOrWhiteSpace(value) ? null : new Server(Invalid, null);
            }

            return new Server(
                new UriBuilder(scheme, url.Host, url.Port < 0 ? SocksPort : url.Port).Uri,
                at < 0 ? null : CreateCredential(rest[..at])
            );
        }

        private static NetworkCredential? CreateCredential(string userInfo) =>
            userInfo.Split(':', 2) is [{ Length: > 0 } user, .. var password]
                ? new(Uri.UnescapeDataString(user), Uri.UnescapeDataString(string.Concat(password)))
                : null;
    }
}
