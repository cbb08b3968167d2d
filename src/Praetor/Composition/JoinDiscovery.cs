using System.Net.Sockets;
using Praetor.Certificates.Connections;
using Praetor.Dns.Multicast;
using Praetor.Foundation.Text;
using Praetor.Platform.AutoJoin;

namespace Praetor.Composition;

/// <summary>
/// Discovers the addresses for the cloud auto-join entries in <c>retry_join</c>. Results are not cached.
/// </summary>
internal static class JoinDiscovery
{
    /// <exception cref="AutoJoinException">The addresses cannot be discovered.</exception>
    public static async Task<IReadOnlyList<string>> FindAsync(string entry, CancellationToken cancellationToken)
    {
        using var network = Connect(TlsClient.Default);
        return await ProvidersOn(network).FindAsync(entry, cancellationToken);
    }

    /// <inheritdoc cref="JoinProviders.Validate(string)"/>
    public static string? Validate(string entry)
    {
        using var network = Connect(TlsClient.Default);
        return ProvidersOn(network).Validate(entry);
    }

    private static JoinProviders ProvidersOn(HttpMessageInvoker network) =>
        new(
            new AutoJoinSeams(network, Connect, Environment.GetEnvironmentVariable, TimeProvider.System),
            ("mdns", new MulticastProvider())
        );

    private static HttpMessageInvoker Connect(TlsClient tls) =>
        new(new OutgoingHttp(tls) { Redirects = RedirectPolicy.KeepTls });

    /// <summary>
    /// Discovers services with multicast DNS, for example <c>provider=mdns service=_consul._tcp domain=local
    /// timeout=5s</c>.
    /// </summary>
    private sealed class MulticastProvider : IJoinProvider
    {
        public async Task<IReadOnlyList<string>> FindAsync(JoinQuery query, CancellationToken cancellationToken)
        {
            var (allowsV4, allowsV6) = (query.Flag("v4", fallback: true), query.Flag("v6", fallback: true));
            var domain = query.Value("domain") is { Length: > 0 } given ? given : "local";
            var wait = GoDuration.FromSeconds(5);
            if (query.Value("timeout") is { Length: > 0 } text && !GoDuration.TryParse(text, out wait, out _))
            {
                throw new AutoJoinException($"discover-mdns: invalid timeout: {text}");
            }

            try
            {
                var places = await MulticastLookup.FindAsync(
                    MulticastLookup.Group,
                    $"{query.Required("service")}.{domain}",
                    wait.ToTimeSpan(),
                    cancellationToken
                );
                return
                [
                    .. places
                        .Where(it => it.AddressFamily == AddressFamily.InterNetwork ? allowsV4 : allowsV6)
                        .Select(static it => it.ToString()),
                ];
            }
            catch (Exception failure) when (failure is SocketException or FormatException)
            {
                throw new AutoJoinException($"discover-mdns: {failure.Message}", failure);
            }
        }
    }
}
