using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Json;

namespace Praetor.Cli.Acl.AuthMethods;

/// <summary>The flags for the editable fields of an auth method.</summary>
internal sealed class AuthMethodFlags(GoFlagSet flags)
{
    private readonly GoFlag<string> _displayName = flags.AddString(
        "display-name",
        "",
        "The name that the web UI shows."
    );
    private readonly GoFlag<string> _description = flags.AddString(
        "description",
        "",
        "A description of the auth method."
    );
    private readonly GoFlag<GoDuration> _ttl = flags.AddDuration(
        "max-token-ttl",
        GoDuration.Zero,
        "The lifetime of the tokens that a login creates, such as 1h."
    );
    private readonly GoFlag<string> _locality = flags.AddString(
        "token-locality",
        "",
        "Where the tokens are valid: local (this datacenter, the default) or global (all datacenters)."
    );
    private readonly GoFlag<string> _config = flags.AddString(
        "config",
        "",
        "The configuration in JSON, @FILE, or - for standard input."
    );
    private readonly (string Key, GoFlag<string> Flag)[] _kubernetes =
    [
        ("Host", flags.AddString("kubernetes-host", "", "The URL of the Kubernetes API server.")),
        ("CACert", flags.AddString("kubernetes-ca-cert", "", "The API server's CA certificate in PEM, or @FILE.")),
        (
            "ServiceAccountJWT",
            flags.AddString(
                "kubernetes-service-account-jwt",
                "",
                "The JWT of a service account that may call the TokenReview API, or @FILE."
            )
        ),
    ];

    public async Task<AclAuthMethod> ApplyAsync(
        AclCall call,
        AclAuthMethod method,
        CancellationToken cancellationToken
    ) =>
        method with
        {
            DisplayName = _displayName.Value.Length > 0 ? _displayName.Value : method.DisplayName,
            Description = _description.Value.Length > 0 ? _description.Value : method.Description,
            MaxTokenTtl = _ttl.Value != GoDuration.Zero ? _ttl.Value : method.MaxTokenTtl,
            TokenLocality = _locality.Value.Length > 0 ? _locality.Value : method.TokenLocality,
            Config =
                _config.Value.Length > 0 ? await LoadConfigAsync(call, cancellationToken)
                : method.Type == "kubernetes" ? await KubernetesConfigAsync(call, method.Config, cancellationToken)
                : method.Config,
        };

    private async Task<IReadOnlyDictionary<string, object?>> LoadConfigAsync(
        AclCall call,
        CancellationToken cancellationToken
    )
    {
        const string Failure = "Error parsing JSON configuration file";
        if (_kubernetes.Any(static member => member.Flag.IsSet))
        {
            throw new CommandException("Cannot use command line arguments with '-config' flag");
        }

        var text = await call.LoadAsync(_config.Value, "Error loading configuration file", cancellationToken);
        try
        {
            return GoJson.DecodeDynamic(JsonDocuments.ToSingleObject(text)) as IReadOnlyDictionary<string, object?>
                ?? throw new CommandException($"{Failure}: expected an object");
        }
        catch (JsonFormatException unreadable)
        {
            throw new CommandException($"{Failure}: {unreadable.Message}");
        }
    }

    private async Task<IReadOnlyDictionary<string, object?>> KubernetesConfigAsync(
        AclCall call,
        IReadOnlyDictionary<string, object?>? stored,
        CancellationToken cancellationToken
    )
    {
        var config = new SortedList<string, object?>(stored?.ToDictionary() ?? [], StringComparer.Ordinal);
        foreach (var (key, flag) in _kubernetes)
        {
            if (flag.Value.Length > 0)
            {
                config[key] = await call.LoadAsync(flag.Value, $"Invalid '-{flag.Name}' value", cancellationToken);
            }
            else if (stored is null)
            {
                throw new CommandException($"Missing required '-{flag.Name}' flag");
            }
        }

        return config;
    }
}
