using Praetor.Cli.Hosts;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Services;

/// <summary>Changes a service of <c>services add</c> while it runs: <c>services update</c>.</summary>
internal sealed class ServicesUpdateCommand : ApiCommand
{
    private readonly GoFlag<long> _port;
    private readonly GoFlag<string> _check;
    private readonly GoFlag<IReadOnlyList<string>> _upstreams;
    private readonly GoFlag<IReadOnlyList<string>> _removedUpstreams;
    private readonly GoFlag<IReadOnlyList<string>> _tags;
    private readonly GoFlag<IReadOnlyList<string>> _removedTags;
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _meta;
    private readonly GoFlag<IReadOnlyList<string>> _removedMeta;
    private readonly Func<Thresholds> _readThresholds;

    public ServicesUpdateCommand()
        : base(HttpFlagKinds.Client)
    {
        _port = Flags.AddInteger("port", 0, "The new port of the service. This flag does not change the health check.");
        _check = Flags.AddString(
            "check",
            "",
            "The new `URL` of the health check: http://, https:// or tcp://HOST:PORT."
        );
        _upstreams = Flags.AddList(
            "upstream",
            "Adds an upstream, or changes its local port, as `name:port`. May be repeated."
        );
        _removedUpstreams = Flags.AddList("remove-upstream", "The `name` of an upstream to remove. May be repeated.");
        _tags = Flags.AddList("tag", "A `tag` to add. May be repeated.");
        _removedTags = Flags.AddList("remove-tag", "A `tag` to remove. May be repeated.");
        _meta = Flags.AddMap("meta", "Adds or changes metadata, as `key=value`. May be repeated.");
        _removedMeta = Flags.AddList("remove-meta", "The `key` of metadata to remove. May be repeated.");
        _readThresholds = Thresholds.AddFlags(Flags);
    }

    protected override string Usage => "praetor services update ID [options]";

    protected override string Description =>
        """
            Changes the upstreams, port, tags, metadata or health check of a service that
            "services add" has set up on this host. The sidecar keeps running. The ID is
            the service name, unless you passed -id. The command needs the same ACL token
            as "services add", and needs root if the service has a sidecar.

            To replace the service's ACL token, run the command with the new token and
            without flags. That change restarts the sidecar.

                $ praetor services update web -upstream cache:6379 -remove-upstream db
                $ praetor services update web -port 8081 -check tcp://localhost:8081
                $ praetor services update web -meta version=2 -tag canary
            """;

    protected override bool LocksHost => true;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [var id, ..] || !NewService.IsName(id))
        {
            return FailWithHelp(context, "Pass the ID of a service that \"services add\" has set up.");
        }

        if (ParseFlagsAfter(1, context, arguments) is { } exit)
        {
            return exit;
        }

        var change = new ServiceChange
        {
            Port = _port.IsSet ? _port.Value : null,
            Check = _check.Value,
            Upstreams = [.. _upstreams.Value.Select(NewService.Upstream.Parse)],
            RemovedUpstreams = _removedUpstreams.Value,
            Tags = _tags.Value,
            RemovedTags = _removedTags.Value,
            Meta = [.. _meta.Value],
            RemovedMeta = _removedMeta.Value,
            Thresholds = _readThresholds(),
        };
        return await RequestAsync(
            context,
            "Error updating the service",
            async client =>
            {
                var setup = new ServiceSetup(client, HostSystem.From(context), SetupKind.Service, id);
                return (await setup.UpdateAsync(change, cancellationToken)).Print(context);
            }
        );
    }
}
