namespace Praetor.Client;

/// <summary>Where the agent is, and how to ask it. The defaults come from Consul's environment variables.</summary>
public sealed class PraetorClientOptions
{
    /// <summary>
    /// The agents. When one fails the next is asked, but a write is repeated only if it was never sent. If empty: <c>CONSUL_HTTP_ADDR</c> with
    /// <c>CONSUL_HTTP_SSL</c>, or else <c>http://127.0.0.1:8500</c>.
    /// </summary>
    public IList<Uri> Addresses { get; } = [];

    /// <summary>The ACL token. If neither this nor the file is set: <c>CONSUL_HTTP_TOKEN_FILE</c>, or else <c>CONSUL_HTTP_TOKEN</c>.</summary>
    public string? Token { get; set; }

    /// <summary>A file with the token, which wins over <see cref="Token"/>. It is read for each call, so it may change at any time.</summary>
    public string? TokenFile { get; set; }

    /// <summary>The datacenter of calls that name none; null means the agent's.</summary>
    public string? Datacenter { get; set; }

    /// <summary>How long one agent may take, beyond the wait of a blocking query. 15 seconds by default, since an agent waits 7 for a leader.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>Adjusts the connections: a private authority or a client certificate in <c>SslOptions</c>, a Unix socket in <c>ConnectCallback</c>.</summary>
    public Action<SocketsHttpHandler>? ConfigureHandler { get; set; }

    internal SocketsHttpHandler CreateHandler()
    {
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            // So that a name in an address is resolved again.
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
        };
        ConfigureHandler?.Invoke(handler);
        return handler;
    }

    internal Uri[] ResolveAddresses()
    {
        Uri[] addresses = Addresses.Count > 0 ? [.. Addresses] : [DefaultAddress()];
        return Array.Find(addresses, it => it is not { IsAbsoluteUri: true, Scheme: "http" or "https" }) is { } wrong
            ? throw new ArgumentException($"The address of an agent must begin with http:// or https://: {wrong}")
            : addresses;
    }

    internal (string? Token, string? File) ResolveToken() =>
        Token is null && TokenFile is null
            ? (Variable("CONSUL_HTTP_TOKEN"), Variable("CONSUL_HTTP_TOKEN_FILE"))
            : (Token, TokenFile);

    private static Uri DefaultAddress()
    {
        var address = Variable("CONSUL_HTTP_ADDR") ?? "127.0.0.1:8500";
        var scheme = Variable("CONSUL_HTTP_SSL")?.ToUpperInvariant() is "1" or "T" or "TRUE" ? "https" : "http";
        return new(address.Contains("://", StringComparison.Ordinal) ? address : $"{scheme}://{address}");
    }

    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;
}
