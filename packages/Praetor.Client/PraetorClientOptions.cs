using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Praetor.Client;

/// <summary>How a client connects to an agent. The defaults come from Consul's environment variables.</summary>
public sealed partial class PraetorClientOptions
{
    private TimeSpan? _timeout;
    private int? _connectionLimit;

    /// <summary>
    /// The agents. When one fails the next is asked, but a write is repeated only if it was not applied. If empty:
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

    /// <summary>
    /// Returns the token, and takes precedence over <see cref="TokenFile"/>. It is called for each request, so it
    /// should cache the token. It must not use this client. A call is abandoned after 10 seconds, and only an
    /// abandoned call can overlap with another call.
    /// </summary>
    public Func<CancellationToken, ValueTask<string>>? TokenProvider { get; set; }

    /// <summary>The login with an auth method, which takes precedence over all other sources of a token.</summary>
    public PraetorLoginOptions Login { get; } = new();

    /// <summary>Where the client logs. Null means the factory of dependency injection, or else no log.</summary>
    public ILoggerFactory? LoggerFactory { get; set; }

    /// <summary>The datacenter of calls that name none; null means the agent's.</summary>
    public string? Datacenter { get; set; }

    /// <summary>
    /// How long one agent may take, beyond the wait of a blocking query. 15 seconds by default, since an agent waits 7
    /// for a leader.
    /// </summary>
    public TimeSpan Timeout
    {
        get => _timeout ?? TimeSpan.FromSeconds(15);
        set => _timeout = value;
    }

    /// <summary>
    /// The number of connections to an agent that this process may use. The default is 200, which is also the default
    /// of the agent's <c>limits.http_max_conns_per_client</c>. Watches and locks may use three quarters of them.
    /// </summary>
    public int ConnectionLimit
    {
        get => _connectionLimit ?? 200;
        set => _connectionLimit = value;
    }

    /// <summary>
    /// The clock for timeouts, retries and leases. Null means the system's clock. The <c>TimeProvider</c> of dependency
    /// injection is not used, because a fake clock of the application's tests would stop watches and heartbeats.
    /// </summary>
    public TimeProvider? TimeProvider { get; set; }

    /// <summary>The certificates for <c>https://</c>.</summary>
    public PraetorTlsOptions Tls { get; } = new();

    /// <summary>
    /// Adjusts a handler after all other options have been applied. It is called for each of the client's three
    /// connection pools, and again when a file for TLS has changed.
    /// </summary>
    public Action<SocketsHttpHandler>? ConfigureHandler { get; set; }

    /// <summary>Everything besides the token that decides which agent is reached and whom it sees.</summary>
    internal object Identity => (SocketPath, Tls.Identity, ConfigureHandler);

    private string? SocketPath =>
        GetAddresses() is [{ IsAbsoluteUri: true, Scheme: "unix" } only] ? only.LocalPath : null;

    /// <summary>Returns <see cref="Addresses"/>, or the default address if that list is empty.</summary>
    public IReadOnlyList<Uri> GetAddresses() => Addresses.Count > 0 ? [.. Addresses] : [DefaultAddress()];

    internal ILogger CreateLogger() => (LoggerFactory ?? NullLoggerFactory.Instance).CreateLogger<PraetorClient>();

    internal SocketsHttpHandler CreateHandler(int connectionsMax)
    {
        var agents = ResolveAddresses();
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            MaxConnectionsPerServer = connectionsMax,
            // The proxy of HTTP_PROXY cannot reach an agent on this host, and would see the token.
            UseProxy = !agents.Any(it => it.IsLoopback),
            ConnectCallback = SocketPath is { } path ? (_, token) => ConnectAsync(path, token) : null,
            // A write can leave a host that drops packets only if connecting fails before the request times out.
            ConnectTimeout = agents.Length > 1 ? TimeSpan.FromSeconds(3) : System.Threading.Timeout.InfiniteTimeSpan,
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
        Uri[] addresses = SocketPath is null ? [.. GetAddresses()] : [new("http://localhost")];
        return Array.Find(addresses, it => it is not { IsAbsoluteUri: true, Scheme: "http" or "https" }) is { } wrong
            ? throw new ArgumentException($"The address of an agent must begin with http:// or https://: {wrong}")
            : addresses;
    }

    internal TokenSource ResolveToken()
    {
        if (Login.CreateSource() is { } login)
        {
            return login;
        }

        if (TokenProvider is not null)
        {
            return ExternalToken.FromCallback(TokenProvider);
        }

        return Token is null && TokenFile is null
            ? TokenSource.Create(Variable("CONSUL_HTTP_TOKEN"), Variable("CONSUL_HTTP_TOKEN_FILE"))
            : TokenSource.Create(Token, TokenFile);
    }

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
