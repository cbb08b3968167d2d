using System.Net;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Json;
using Praetor.Model.Mesh;
using Praetor.RestClient;

namespace Praetor.Cli.Intentions;

/// <summary>Creates intentions: <c>intention create</c>.</summary>
internal sealed class IntentionCreateCommand : ApiCommand
{
    private readonly GoFlag<bool> _allow;
    private readonly GoFlag<bool> _deny;
    private readonly GoFlag<bool> _file;
    private readonly GoFlag<bool> _replace;
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _meta;

    public IntentionCreateCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _allow = Flags.AddBool("allow", false, "Allows the connections, which is the default.");
        _deny = Flags.AddBool("deny", false, "Denies the connections.");
        _file = Flags.AddBool(
            "file",
            false,
            "Treats each argument as a JSON file that contains one intention. The flags -allow, "
                + "-deny and -meta apply to each file."
        );
        _replace = Flags.AddBool(
            "replace",
            false,
            "Replaces the intention between the same services, if there is one."
        );
        _meta = Flags.AddMap("meta", "Metadata of the intention, as key=value. May be given several times.");
    }

    /// <summary>The action that a flag selects, or empty if no flag does.</summary>
    private string ChosenAction =>
        (_deny.Value, _allow.Value) switch
        {
            (true, _) => "deny",
            (_, true) => "allow",
            _ => "",
        };

    protected override string Usage => "praetor intention create [options] SRC DST | -file FILE...";

    protected override string Description =>
        """
            Creates an intention that allows or denies connections from the service SRC to
            the service DST. The name * matches every service. To allow or deny individual
            HTTP requests, write a service-intentions config entry with "praetor config
            write".

                $ praetor intention create web db
                $ praetor intention create -deny '*' db
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (_allow.Value && _deny.Value)
        {
            return Fail(context, "Only one of -allow or -deny may be specified.");
        }

        if (_allow is { IsSet: true, Value: false } && !_deny.Value)
        {
            return Fail(context, "-allow=false does not deny the connections. Pass -deny instead.");
        }

        // All files are read before the first intention is written.
        var intentions = new List<Intention>();
        var fault = _file.Value
            ? await AddFilesAsync(intentions, arguments, cancellationToken)
            : AddArguments(intentions, arguments);
        if (fault is not null)
        {
            return Fail(context, $"Error: {fault}");
        }

        foreach (var intention in intentions)
        {
            var failure = $"Error creating intention {GoQuote.Quote(IntentionText.Format(intention))}";
            if (
                await RequestAsync(
                    context,
                    failure,
                    client => WriteAsync(context, client, intention, cancellationToken)
                ) != ExitCodes.Success
            )
            {
                return ExitCodes.Failure;
            }
        }

        return ExitCodes.Success;
    }

    private string? AddArguments(List<Intention> intentions, IReadOnlyList<string> arguments)
    {
        if (arguments is not [var source, var destination])
        {
            return "Must specify two arguments: source and destination";
        }

        var (from, to) = (Split(source), Split(destination));
        if (_replace.Value && !new[] { from.Space, to.Space }.All(static it => it is "" or Intention.DefaultNamespace))
        {
            // The request for a replacement has only the names, so the servers could not reject the namespace.
            return "Namespaces is a Consul Enterprise feature";
        }

        intentions.Add(
            new Intention
            {
                SourceNS = from.Space,
                SourceName = from.Name,
                DestinationNS = to.Space,
                DestinationName = to.Name,
                SourceType = IntentionSource.ConsulType,
                Action = _deny.Value ? "deny" : "allow",
                Meta = _meta.Value,
            }
        );
        return null;

        static (string Space, string Name) Split(string text) =>
            text.Split('/', 2) is [var space, var name] ? (space, name) : ("", text);
    }

    private async Task<string?> AddFilesAsync(
        List<Intention> intentions,
        IReadOnlyList<string> paths,
        CancellationToken cancellationToken
    )
    {
        foreach (var path in paths)
        {
            try
            {
                var text = await HostFile.ReadAllTextAsync(path, cancellationToken);
                intentions.Add(GoJson.Decode<Intention>(JsonDocuments.ToSingleObject(text)));
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                return FileFailure.Opening(path, failure);
            }
            catch (JsonFormatException bad)
            {
                return bad.Message;
            }

            if (intentions[^1].Permissions is { Count: > 0 })
            {
                return $"cannot create L7 intention from file {GoQuote.Quote(path)} using this CLI; use 'consul config write' instead";
            }

            var (read, action) = (intentions[^1], ChosenAction);
            if (action.Length > 0 && read.Action.Length > 0 && read.Action != action)
            {
                return $"the file {GoQuote.Quote(path)} has the action {GoQuote.Quote(read.Action)}, "
                    + $"which contradicts -{action}. "
                    + "Change the file, or omit the flag";
            }

            intentions[^1] = read with
            {
                Action = action.Length > 0 ? action : read.Action,
                Meta = MergeMeta(read.Meta),
            };
        }

        return null;
    }

    private IReadOnlyDictionary<string, string>? MergeMeta(IReadOnlyDictionary<string, string>? inFile) =>
        _meta.IsSet
            ? WireMap.From([.. inFile?.Where(it => !_meta.Value.ContainsKey(it.Key)) ?? [], .. _meta.Value])
            : inFile;

    private async Task<int> WriteAsync(
        CommandContext context,
        ApiClient client,
        Intention intention,
        CancellationToken cancellationToken
    )
    {
        if (
            _replace.Value
            && await client.Intentions.GetAsync(
                intention.SourceName,
                intention.DestinationName,
                Reading,
                cancellationToken
            )
                is { } stored
        )
        {
            // Consul prints nothing for a replacement.
            await client.Intentions.ReplaceAsync(intention with { ID = stored.ID }, cancellationToken);
        }
        else
        {
            await CreateAsync(client, intention, cancellationToken);
            context.Output.WriteLine($"Created: {IntentionText.Format(intention)}");
        }

        return ExitCodes.Success;
    }

    /// <summary>
    /// The servers reject an intention with an ID if the destination has intentions without IDs, for example after an
    /// edit in the web UI. The command then writes the intention by its names.
    /// </summary>
    private static async Task CreateAsync(ApiClient client, Intention intention, CancellationToken cancellationToken)
    {
        try
        {
            await client.Intentions.CreateAsync(intention, cancellationToken);
        }
        catch (ApiException rejected) when (rejected.Status == HttpStatusCode.InternalServerError)
        {
            var others = await FindWithoutIdsAsync(client, intention.DestinationName, cancellationToken);
            if (others.Count == 0)
            {
                throw;
            }

            // A write by names would replace this intention, even if its source is in a peer.
            if (others.Find(it => it.SourceName == intention.SourceName) is { } existing)
            {
                var remedy =
                    existing.SourcePeer.Length > 0
                        ? "Its source is in a peer, so add the new intention with `praetor config write`"
                        : "To change it, pass -replace";
                throw new ApiException($"an intention with these names already exists. {remedy}", rejected);
            }

            if (intention.Meta is { Count: > 0 })
            {
                throw new ApiException(
                    "a config entry defines the intentions of this destination, so they cannot have metadata. "
                        + "Omit -meta, or set Meta in the config entry",
                    rejected
                );
            }

            await client.Intentions.ReplaceAsync(intention, cancellationToken);
        }
    }

    private static async Task<List<Intention>> FindWithoutIdsAsync(
        ApiClient client,
        string destination,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var matches = await client.Intentions.MatchAsync("destination", destination, new(), cancellationToken);
            return [.. matches.Value.Where(it => it.DestinationName == destination && it.ID.Length == 0)];
        }
        catch (ApiException)
        {
            // The caller reports the error of its write, which says more.
            return [];
        }
    }
}
