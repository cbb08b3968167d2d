using Praetor.Certificates.Connections;

namespace Praetor.RestClient.Connecting;

/// <summary>The address on which the container engine listens.</summary>
/// <param name="SocketPath">Its Unix socket; null if it listens on a port.</param>
/// <param name="Url">The base URL of requests.</param>
public sealed record DockerHost(string? SocketPath, Uri Url)
{
    private const string Unix = "unix://";

    /// <summary>
    /// The default address: <c>DOCKER_HOST</c> if it is set, as for the Docker CLI, and otherwise the standard socket.
    /// </summary>
    public static string Default =>
        Environment.GetEnvironmentVariable("DOCKER_HOST") is { Length: > 0 } host
            ? host
            : "unix:///var/run/docker.sock";

    /// <summary>
    /// Reads <c>unix://PATH</c>, <c>tcp://HOST:PORT</c> or <c>http://HOST:PORT</c>; null if it is none of these.
    /// </summary>
    public static DockerHost? Parse(string host)
    {
        if (host.StartsWith(Unix, StringComparison.Ordinal))
        {
            return new DockerHost(host[Unix.Length..], new Uri("http://docker"));
        }

        if (Uri.TryCreate(host, UriKind.Absolute, out var url) && url.Scheme is "tcp" or "http")
        {
            return new DockerHost(null, new Uri($"http://{url.Authority}"));
        }

        return null;
    }

    /// <summary>Connects requests to the engine, never through a proxy. The caller must limit the responses.</summary>
    /// <param name="tls">The files for a <see cref="Url"/> with <c>https</c>; null for none.</param>
    /// <exception cref="ApiException">A file is missing or holds no certificate.</exception>
    public OutgoingHttp Handler(ClientTlsSettings? tls = null)
    {
        // Docker takes over the connection for the output of a command, which needs HTTP/1.1.
        var handler = new OutgoingHttp(tls is null ? TlsClient.Default : TlsOptions.Load(tls))
        {
            Redirects = RedirectPolicy.KeepTls,
            OffersHttp2 = false,
        };
        handler.Transport.UseProxy = false;
        if (SocketPath is { } path)
        {
            handler.Transport.ConnectCallback = (_, cancellationToken) =>
                ApiConnections.UnixAsync(path, cancellationToken);
        }

        return handler;
    }
}
