using System.Net.Sockets;

namespace Praetor.Client;

/// <summary>Where the agent is, and how to ask it. The defaults come from Consul's environment variables.</summary>
public sealed class PraetorClientOptions
{
    /// <summary>
    /// The agents. When one fails the next is asked, but a write is repeated only if it was never sent. If empty:
    /// <c>CONSUL_HTTP_ADDR</c> with <c>CONSUL_HTTP_SSL</c>, or else <c>http://127.0.0.1:8500</c>. <c>unix:///PATH</c>
    /// must be the only one.
    /// </summary>
    public IList<Uri> Addresses { get; } = [];

    /// <summary>
    /// The ACL token. If neither this nor the file is set: <c>CONSUL_HTTP_TOKEN_FILE</c>, or else
    /// <c>CONSUL_HTTP_TOKEN</c>.
    /// </summary>
    public string? Token { get; set; }

    /// <summary>
    /// A file with the token, which wins over <see cref="Token"/>. It is read for each call, so it may change at any
    /// time.
    /// </summary>
    public string? TokenFile { get; set; }

    /// <summary>The datacenter of calls that name none; null means the agent's.</summary>
    public string? Datacenter { get; set; }

    /// <summary>
    /// How long one agent may take, beyond the wait of a blocking query. 15 seconds by default, since an agent waits 7
    /// for a leader.
    /// </summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>The certificates for <c>https://</c>.</summary>
    public PraetorTlsOptions Tls { get; } = new();

    /// <summary>Adjusts the connections, after all other options are applied.</summary>
    public Action<SocketsHttpHandler>? ConfigureHandler { get; set; }

    private Uri[] Given => Addresses.Count > 0 ? [.. Addresses] : [DefaultAddress()];

    private string? SocketPath => Given is [{ IsAbsoluteUri: true, Scheme: "unix" } only] ? only.LocalPath : null;

    internal SocketsHttpHandler CreateHandler()
    {
        var agents = ResolveAddresses();
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            // The proxy of HTTP_PROXY cannot reach an agent on this machine, and would see the token.
            UseProxy = !agents.Any(it => it.IsLoopback),
            ConnectCallback = SocketPath is { } path ? (_, token) => ConnectAsync(path, token) : null,
            UseCookies = false,
            // So that a name in an address is resolved again.
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
        };
        if (agents.Any(it => it.Scheme == "https"))
        {
            Tls.Apply(handler.SslOptions);
        }

        ConfigureHandler?.Invoke(handler);
        return handler;
    }

    internal Uri[] ResolveAddresses()
    {
        var addresses = SocketPath is null ? Given : [new("http://localhost")];
        return Array.Find(addresses, it => it is not { IsAbsoluteUri: true, Scheme: "http" or "https" }) is { } wrong
            ? throw new ArgumentException($"The address of an agent must begin with http:// or https://: {wrong}")
            : addresses;
    }

    internal (string? Token, string? File) ResolveToken() =>
        Token is null && TokenFile is null
            ? (Variable("CONSUL_HTTP_TOKEN"), Variable("CONSUL_HTTP_TOKEN_FILE"))
            : (Token, TokenFile);

    private static async ValueTask<Stream> ConnectAsync(string path, CancellationToken cancellationToken)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellationToken).ConfigureAwait(false);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static Uri DefaultAddress()
    {
        // CONSUL_HTTP_SSL wins over http://, as on the command line.
        var address =
            Variable("CONSUL_HTTP_ADDR")?.Replace("http://", "", StringComparison.OrdinalIgnoreCase)
            ?? "127.0.0.1:8500";
        var scheme = Variable("CONSUL_HTTP_SSL")?.ToUpperInvariant() is "1" or "T" or "TRUE" ? "https" : "http";
        return new(address.Contains("://", StringComparison.Ordinal) ? address : $"{scheme}://{address}");
    }

    internal static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;
}
