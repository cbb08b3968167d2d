using System.Collections.Immutable;
using Praetor.Cli.Hosts;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Services;

/// <summary>Creates the token, the registration and the sidecar of a service: <c>services add</c>.</summary>
internal sealed class ServicesAddCommand : ApiCommand
{
    private readonly GoFlag<string> _id;
    private readonly GoFlag<string> _address;
    private readonly GoFlag<long> _port;
    private readonly GoFlag<string> _check;
    private readonly GoFlag<bool> _mesh;
    private readonly GoFlag<string> _protocol;
    private readonly GoFlag<IReadOnlyList<string>> _upstreams;
    private readonly GoFlag<IReadOnlyList<string>> _tags;
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _meta;
    private readonly Func<Thresholds> _readThresholds;

    public ServicesAddCommand()
        : base(HttpFlagKinds.Client)
    {
        _id = Flags.AddString("id", "", "The ID of the instance. The default is the service name.");
        _address = Flags.AddString(
            "address",
            "",
            "The IP address or host name of an external service, which runs on a host without an agent."
        );
        _port = Flags.AddInteger("port", 0, "The port on which the service listens.");
        _check = Flags.AddString(
            "check",
            "",
            "The `URL` of a health check that runs every 10 seconds: http://, https:// or tcp://HOST:PORT."
        );
        _mesh = Flags.AddBool("mesh", false, "Starts a sidecar proxy as a systemd service. This requires root.");
        _protocol = Flags.AddString(
            "protocol",
            "",
            "The protocol of the service in the mesh: tcp, http, http2 or grpc. It applies to all instances. With tcp, "
                + "which is the mesh's default, the proxies do not see HTTP errors."
        );
        _upstreams = Flags.AddList(
            "upstream",
            "A service that this service calls, and the local port for those calls, as `name:port`. May be repeated."
        );
        _tags = Flags.AddList("tag", "A `tag` of the instance and its sidecar. May be repeated.");
        _meta = Flags.AddMap("meta", "Metadata of the instance and its sidecar, as `key=value`. May be repeated.");
        _readThresholds = Thresholds.AddFlags(Flags);
    }

    protected override string Usage => "praetor services add NAME [options]";

    protected override string Description =>
        """
            Sets up a service that runs on this host. The command registers the service
            with the agent. With -mesh, it also starts a sidecar proxy. Both survive a
            restart of the host. If a step fails, the command undoes the earlier steps.
            If the service exists with the same settings, the command changes nothing.

            With ACLs, run the command with the token that "services token" has created on
            another host. The agent and the sidecar keep that token.

            On a host that you trust like a server, you can instead use a token with
            acl:write, agent:read, and service:write for the service and its sidecar. The
            command then creates the service's token, and does not keep yours.

                $ praetor services add db -port 5432 -check tcp://localhost:5432 -mesh
                $ praetor services add web -port 8080 -mesh -protocol http -upstream db:5432
            """;

    protected override bool LocksHost => true;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count == 0)
        {
            return FailWithHelp(context, "Pass the name of the service.");
        }

        if (ParseFlagsAfter(1, context, arguments) is { } exit)
        {
            return exit;
        }

        var service = BuildService(arguments[0]);
        if (service.Fault() is { } fault)
        {
            return Fail(context, fault);
        }

        if (service is { Check: "", Thresholds.IsEmpty: false })
        {
            return Fail(context, "-success-before-passing and -failures-before-critical require -check.");
        }

        using var signal = EndSignal.IncludingHangUp(context, cancellationToken);
        return await RequestAsync(
            context,
            "Error adding the service",
            async client =>
            {
                var setup = new ServiceSetup(client, HostSystem.From(context), SetupKind.Service, service.Id);
                return (await setup.AddAsync(service, signal.Token)).Print(context);
            }
        );
    }

    private NewService BuildService(string name) =>
        new()
        {
            Name = name,
            Id = _id.Value.Length > 0 ? _id.Value : name,
            Address = _address.Value,
            Port = _port.Value,
            Check = _check.Value,
            Thresholds = _readThresholds(),
            Tags = [.. _tags.Value.Distinct(StringComparer.Ordinal)],
            Meta = _meta.Value.ToImmutableSortedDictionary(StringComparer.Ordinal),
            IsInMesh = _mesh.Value,
            Protocol = _protocol.Value,
            Upstreams = [.. _upstreams.Value.Select(NewService.Upstream.Parse)],
        };
}
