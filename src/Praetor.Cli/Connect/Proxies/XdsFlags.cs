using Praetor.Certificates.Pem;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Connect.Proxies;

/// <summary>
/// The flags and variables that say where a proxy finds the agent's gRPC port. They do not depend on the kind of proxy.
/// </summary>
public sealed class XdsFlags(GoFlagSet flags)
{
    private const string DefaultAddress = "localhost:8502";

    private readonly GoFlag<string> _address = flags.AddString(
        "grpc-addr",
        "",
        "The `address` of the agent's gRPC port: host:port, https://host:port for TLS, or unix://path. You "
            + "can also set CONSUL_GRPC_ADDR. By default, the command asks the agent for the port."
    );
    private readonly GoFlag<string> _caFile = flags.AddString(
        "grpc-ca-file",
        "",
        "A file of CA certificates to trust for gRPC. You can also set CONSUL_GRPC_CACERT. The default is "
            + "the value of -ca-file."
    );
    private readonly GoFlag<string> _caDirectory = flags.AddString(
        "grpc-ca-path",
        "",
        "A directory of CA certificates to trust for gRPC. You can also set CONSUL_GRPC_CAPATH. The default "
            + "is the value of -ca-path."
    );

    /// <summary>
    /// Whether the plain port is chosen if the agent has both ports and no CA certificate is given. Otherwise the TLS
    /// port is chosen.
    /// </summary>
    public bool PrefersPlainPortWithoutCA { get; init; }

    /// <summary>The address that the flag or the variable gives; empty if neither is set.</summary>
    public string GivenAddress(CommandContext context) => ReadFlagOrVariable(_address, "CONSUL_GRPC_ADDR", context);

    /// <summary>Finds the address for Envoy. As in Consul, a port that the agent reports is on localhost.</summary>
    /// <exception cref="CommandException">The address or a file cannot be read.</exception>
    public async Task<XdsAddress> FindAsync(
        CommandContext context,
        ApiClient client,
        CancellationToken cancellationToken
    )
    {
        // As in Consul, an unreadable -ca-file is an error even if no connection uses TLS.
        _ = ReadCACertificates(client.Tls.CAFile, directory: "");
        var prefersPlainPort = PrefersPlainPortWithoutCA && ChooseCAPaths(context, client) is ("", "", _);
        var address = GivenAddress(context) is { Length: > 0 } given
            ? given
            : await DiscoverAsync(context, client, prefersPlainPort, cancellationToken);
        return await ResolveAsync(address, context, client, cancellationToken);
    }

    /// <summary>
    /// Finds the address for the built-in proxy, which can also run without one. The result has either the address, or
    /// the <see cref="GrpcPortResult.Advice"/> that says why there is none.
    /// </summary>
    /// <exception cref="CommandException">The address or a file cannot be read.</exception>
    public async Task<(XdsAddress? Address, string Advice)> SearchAsync(
        CommandContext context,
        ApiClient client,
        CancellationToken cancellationToken
    )
    {
        var authority = client.Transport.Authority;
        var search = new GrpcPortSearch(HostAndPort.Parse(authority)?.Host ?? authority.Trim('[', ']'))
        {
            IsHttps = client.Transport.UsesTls,
            HasCACertificates = ChooseCAPaths(context, client) is not ("", "", _),
            HasClientCertificate = client.Tls.CertificateFile.Length > 0,
        };
        var found = GivenAddress(context) is { Length: > 0 } given
            ? new GrpcPortResult(given, "")
            : await search.RunAsync(client, context.Clock, cancellationToken);
        if (found.Address.Length == 0)
        {
            return (null, found.Advice);
        }

        var resolved = await ResolveAsync(found.Address, context, client, cancellationToken);
        return (found.Loopback, resolved.Port) is ({ } host, { } port)
            ? (resolved with { Port = port with { Host = host } }, "")
            : (resolved, "");
    }

    private static string ReadFlagOrVariable(GoFlag<string> flag, string variable, CommandContext context) =>
        flag.Value.Length > 0 ? flag.Value : context.Environment(variable) ?? "";

    /// <summary>The CA certificates that are given for gRPC, or else those for HTTP.</summary>
    private (string File, string DirectoryPath, bool AreForGrpc) ChooseCAPaths(CommandContext context, ApiClient client)
    {
        var file = ReadFlagOrVariable(_caFile, "CONSUL_GRPC_CACERT", context);
        var directory = ReadFlagOrVariable(_caDirectory, "CONSUL_GRPC_CAPATH", context);
        return file.Length + directory.Length > 0
            ? (file, directory, true)
            : (client.Tls.CAFile, client.Tls.CADirectory, false);
    }

    private async Task<XdsAddress> ResolveAsync(
        string address,
        CommandContext context,
        ApiClient client,
        CancellationToken cancellationToken
    )
    {
        var (file, directory, hasOwnCACertificates) = ChooseCAPaths(context, client);
        var (scheme, rest) = address.Split("://", 2) is [var before, var after]
            ? (before.ToLowerInvariant(), after)
            : ("http", address);
        if (scheme == "unix")
        {
            // A socket address cannot specify TLS, so a gRPC CA certificate enables it. Nomad forwards such a socket to
            // the TLS port.
            return new XdsAddress(null, rest, hasOwnCACertificates ? ReadCACertificates(file, directory) : null);
        }

        var named = HostAndPort.Require(rest, "gRPC address");
        var port = await named.ResolveAsync("gRPC address", cancellationToken);
        return scheme switch
        {
            "http" => new XdsAddress(port, "", null) { HostName = named.Host },
            "https" => new XdsAddress(port, "", ReadCACertificates(file, directory)) { HostName = named.Host },
            _ => throw new CommandException($"Unknown protocol scheme: {scheme}"),
        };
    }

    private static async Task<string> DiscoverAsync(
        CommandContext context,
        ApiClient client,
        bool prefersPlainPort,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return (await client.Agent.SelfAsync(cancellationToken)).Xds switch
            {
                { Ports: { Plaintext: > 0 } ports } when prefersPlainPort || ports.Tls <= 0 =>
                    $"localhost:{ports.Plaintext}",
                { Ports.Tls: > 0 and var port } => $"https://localhost:{port}",
                { Ports: null } => Default(context),
                _ => throw new CommandException("The agent has no gRPC port for xDS: set ports.grpc or ports.grpc_tls"),
            };
        }
        catch (ApiException)
        {
            // A service's token usually lacks agent:read. If the agent is unreachable, the next request reports that.
            return Default(context);
        }
    }

    private static string Default(CommandContext context)
    {
        context.Error.WriteLine(
            $"-grpc-addr not provided and unable to discover a gRPC address for xDS. Defaulting to {DefaultAddress}"
        );
        return DefaultAddress;
    }

    private static string ReadCACertificates(string file, string directory)
    {
        var path = file.Length > 0 ? file : directory;
        if (path.Length == 0)
        {
            return "";
        }

        try
        {
            var texts = (file.Length > 0 ? [file] : CAFiles.Under(directory)).Select(HostFile.ReadAllText);
            var pem = string.Concat(texts.Select(static text => text.EndsWith('\n') ? text : text + "\n"));

            // Without a certificate Envoy would accept any server.
            return pem.Contains("-----BEGIN CERTIFICATE-----", StringComparison.Ordinal)
                ? pem
                : throw new CommandException($"Error loading CA: {path} has no certificate");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new CommandException($"Error loading CA: {FileFailure.Opening(path, failure)}");
        }
    }
}

/// <summary>Where and how a proxy connects to the agent for its configuration.</summary>
/// <param name="Port">An IP address and a port; null for a socket.</param>
/// <param name="SocketPath">The Unix socket; empty for a port.</param>
/// <param name="CACertificates">
/// The trusted CA certificates in PEM. Null means no TLS. Empty means TLS without CA certificates, in which case Envoy
/// does not verify the agent.
/// </param>
public sealed record XdsAddress(HostAndPort? Port, string SocketPath, string? CACertificates)
{
    /// <summary>The host as the user has written it, before it was resolved. It is empty for a Unix socket.</summary>
    public string HostName { get; init; } = "";
}
