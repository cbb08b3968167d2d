using System.Globalization;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.RestClient;

namespace Praetor.Cli.Running;

/// <summary>Which of the shared flags a command has.</summary>
[Flags]
public enum HttpFlagKinds
{
    /// <summary>The address, token and TLS of the agent: every command has these flags.</summary>
    Client = 0,

    /// <summary><c>-datacenter</c> and <c>-stale</c>, which select the responding servers.</summary>
    Server = 1,

    /// <summary><c>-namespace</c>, which only Consul Enterprise supports.</summary>
    Namespace = 2,

    /// <summary><c>-partition</c>, which only Consul Enterprise supports.</summary>
    Partition = 4,
}

/// <summary>
/// The flags that all commands with requests to an agent share, and the HTTP client that they configure.
/// </summary>
internal sealed class HttpFlags
{
    private readonly List<string> _names = [];
    private readonly GoFlag<string> _address;
    private readonly GoFlag<string> _token;
    private readonly GoFlag<string> _tokenFile;
    private readonly GoFlag<string> _caFile;
    private readonly GoFlag<string> _caDirectory;
    private readonly GoFlag<string> _certificate;
    private readonly GoFlag<string> _key;
    private readonly GoFlag<string> _serverName;
    private readonly GoFlag<string>? _datacenter;
    private readonly GoFlag<bool>? _stale;
    private readonly GoFlag<string>? _partition;
    private string? _namespace;

    /// <summary>Declares the flags in a command's set.</summary>
    public HttpFlags(GoFlagSet flags, HttpFlagKinds kinds)
    {
        GoFlag<string> Text(string name, string help)
        {
            _names.Add(name);
            return flags.AddString(name, "", help);
        }

        _address = Text(
            "http-addr",
            "The `address` of the agent: host:port, or a URL that starts with http://, https:// or unix://. You "
                + "can also set the environment variable CONSUL_HTTP_ADDR. The default is http://127.0.0.1:8500."
        );
        _token = Text("token", "The ACL token to send with each request. You can also set CONSUL_HTTP_TOKEN.");
        _tokenFile = Text("token-file", "A file that contains the ACL token. You can also set CONSUL_HTTP_TOKEN_FILE.");
        _caFile = Text("ca-file", "A file of CA certificates to trust for TLS. You can also set CONSUL_CACERT.");
        _caDirectory = Text(
            "ca-path",
            "A directory of CA certificates to trust for TLS. You can also set CONSUL_CAPATH."
        );
        _certificate = Text(
            "client-cert",
            "The client certificate file for mutual TLS. You can also set CONSUL_CLIENT_CERT."
        );
        _key = Text(
            "client-key",
            "The private key file of the client certificate. You can also set CONSUL_CLIENT_KEY."
        );
        _serverName = Text(
            "tls-server-name",
            "The name to expect in the agent's certificate. You can also set CONSUL_TLS_SERVER_NAME."
        );
        if (kinds.HasFlag(HttpFlagKinds.Server))
        {
            const string StaleHelp =
                "Allows any server to respond, even if its data is stale. By default, only the leader responds.";
            _datacenter = Text("datacenter", "The datacenter to query. The default is the agent's datacenter.");
            _stale = flags.AddBool("stale", false, StaleHelp, FlagWords.Strconv);
            _names.Add("stale");
        }

        if (kinds.HasFlag(HttpFlagKinds.Namespace))
        {
            foreach (var name in (string[])["namespace", "ns"])
            {
                const string NamespaceHelp = "The namespace of the request. Only Consul Enterprise has namespaces.";
                flags.AddReader(name, "string", NamespaceHelp, TakeNamespace);
                _names.Add(name);
            }
        }

        if (kinds.HasFlag(HttpFlagKinds.Partition))
        {
            _partition = Text("partition", "The partition of the request. Only Consul Enterprise has partitions.");
        }
    }

    /// <summary>Whether a flag of that name is one of these.</summary>
    public bool Has(string name) => _names.Contains(name);

    /// <summary>The read options that these flags set.</summary>
    public ReadOptions Reading => new() { AllowStale = _stale?.Value ?? false };

    /// <summary>Creates a client from the environment and the flags, which take precedence.</summary>
    /// <exception cref="ApiException">The address has an unknown scheme, or a file cannot be read.</exception>
    public ApiClient Connect(CommandContext context, string? tokenFile = null, string? token = null)
    {
        void Warn(string variable, string error)
        {
            var time = context.Clock.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);
            var line = $"{time} [WARN]  consul-api: could not parse {variable}: error={GoQuote.Quote(error)}";
            // Consul reads its environment twice and prints every warning twice; scripts that count lines expect both.
            context.Error.WriteLine(line);
            context.Error.WriteLine(line);
        }

        var settings = ClientEnvironment.Read(context.Environment, Warn);
        // The order is -token-file, -token, CONSUL_HTTP_TOKEN_FILE and CONSUL_HTTP_TOKEN.
        var inheritedFile = _token.Value.Length > 0 ? "" : settings.TokenFile;
        return new ApiClient(
            settings with
            {
                Address = _address.Value.Length > 0 ? _address.Value : settings.Address,
                Token = token ?? Over(settings.Token, _token),
                TokenFile = tokenFile ?? Over(inheritedFile, _tokenFile),
                Datacenter = Over(settings.Datacenter, _datacenter),
                Namespace = _namespace ?? settings.Namespace,
                Partition = Over(settings.Partition, _partition),
                Tls = settings.Tls with
                {
                    CAFile = Over(settings.Tls.CAFile, _caFile),
                    CADirectory = Over(settings.Tls.CADirectory, _caDirectory),
                    CertificateFile = Over(settings.Tls.CertificateFile, _certificate),
                    KeyFile = Over(settings.Tls.KeyFile, _key),
                    ServerName = Over(settings.Tls.ServerName, _serverName),
                },
            },
            context.Network
        );
    }

    private string? TakeNamespace(string value)
    {
        _namespace = value;
        return null;
    }

    // Scripts pass unset variables, as in -token="$TOKEN". Consul then uses the environment.
    private static string Over(string setting, GoFlag<string>? flag) =>
        flag is { Value.Length: > 0 } ? flag.Value : setting;
}
