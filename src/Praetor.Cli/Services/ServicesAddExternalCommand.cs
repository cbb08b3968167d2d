using System.Net;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ExternalChecks;
using Praetor.RestClient;

namespace Praetor.Cli.Services;

/// <summary>Registers an external node with a service and its check: <c>services add-external</c>.</summary>
internal sealed class ServicesAddExternalCommand : ApiCommand
{
    private const string EnableCommand = "`praetor settings external-checks -allow NETWORK`";

    private readonly GoFlag<string> _address;
    private readonly GoFlag<long> _port;
    private readonly GoFlag<string> _node;
    private readonly GoFlag<string> _check;
    private readonly GoFlag<GoDuration> _interval;

    public ServicesAddExternalCommand()
        : base(HttpFlagKinds.Client)
    {
        _address = Flags.AddString("address", "", "The IP address or host name of the service. This flag is required.");
        _port = Flags.AddInteger("port", 0, "The port on which the service listens. This flag is required.");
        _node = Flags.AddString("node", "", "The name of the external node. The default is NAME-external.");
        _check = Flags.AddString(
            "check",
            "",
            "The `URL` to check: http://, https:// or tcp://HOST:PORT. The default is a TCP check of the service's port."
        );
        _interval = Flags.AddDuration(
            "interval",
            GoDuration.FromSeconds(10),
            "The time between two runs of the check."
        );
    }

    protected override string Usage => "praetor services add-external NAME [options]";

    protected override string Description =>
        """
            Registers a service that has no agent, such as a managed database. The leader
            runs its health check, so first allow the service's network with "settings
            external-checks". If the service exists with the same settings, the command
            changes nothing. It requires node:write for the external node, and
            service:write.

                $ praetor services add-external db -address 10.20.0.5 -port 5432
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

        if (Uri.CheckHostName(_address.Value) == UriHostNameType.Unknown || _port.Value is < 1 or > ushort.MaxValue)
        {
            return Fail(context, "Pass an IP address or a host name with -address, and a -port between 1 and 65535.");
        }

        if (_interval.Value < GoDuration.FromSeconds(1))
        {
            return Fail(context, "-interval must be at least 1s.");
        }

        var service = new NewService
        {
            Name = arguments[0],
            Id = arguments[0],
            Check = _check.Value.Length > 0 ? _check.Value : $"tcp://{HostPort.Join(_address.Value, (int)_port.Value)}",
        };
        if (service.Fault() is { } fault)
        {
            return Fail(context, fault);
        }

        if (service.CheckUrl() is { UserInfo.Length: > 0 })
        {
            context.Error.WriteLine(
                "Warning: the token of every service can read the credentials in -check. Use a URL that needs none."
            );
        }

        return await RequestAsync(
            context,
            "Error adding the service",
            client => AddAsync(context, client, service, cancellationToken)
        );
    }

    /// <param name="flag">The value of <c>-node</c>, which is empty by default.</param>
    public static string GetNodeName(string service, string flag) => flag.Length > 0 ? flag : $"{service}-external";

    private async Task<int> AddAsync(
        CommandContext context,
        ApiClient client,
        NewService service,
        CancellationToken cancellationToken
    )
    {
        if (await IsKnownToBeOffAsync(client, cancellationToken))
        {
            return Fail(context, $"External checks are off. First run {EnableCommand}.");
        }

        var node = GetNodeName(service.Name, _node.Value);
        var stored = (await client.Catalog.NodeAsync(node, new(), cancellationToken)).Value;
        if (stored is not null && !ExternalNodes.IsExternal(stored.Node))
        {
            return Fail(context, $"The node {node} exists, and is not an external node. Pass another -node.");
        }

        var check = CreateCheck(service);
        if (stored?.Services?.GetValueOrDefault(service.Id) is { } existing)
        {
            var checks = (await client.Health.NodeAsync(node, new(), cancellationToken)).Value;
            Compare(existing, checks.FirstOrDefault(it => it.CheckID == check.CheckID)?.Definition, check.Definition)
                .RequireNone(
                    $"{service.Name} already exists on {node}",
                    "To replace it, first run `praetor services remove-external`. To add another instance, pass another -node."
                );
            return CommandOutcome.Unchanged($"the service {service.Name} already exists on {node}.").Print(context);
        }

        var registration = new RegisterRequest
        {
            Node = node,
            Address = _address.Value,
            ID = stored?.Node?.ID ?? "",
            TaggedAddresses = stored?.Node?.TaggedAddresses,
            NodeMeta = stored?.Node?.Meta ?? new Dictionary<string, string> { [ExternalNodes.MetaKey] = "true" },

            // Other services may depend on the address of a node that the user has named.
            SkipNodeUpdate = _node.IsSet,
            Service = new()
            {
                Service = service.Name,
                Address = _address.Value,
                Port = (int)_port.Value,
            },
            Check = check,
        };
        await client.Catalog.RegisterAsync(registration, cancellationToken);
        context.Output.WriteLine($"Registered the service {service.Name} on the external node {node}.");
        context.Output.WriteLine(
            $"If its network is allowed, the leader checks {service.Check} every {_interval.Value}. To see the result, run `praetor health {service.Name}`."
        );
        return ExitCodes.Success;
    }

    private static async Task<bool> IsKnownToBeOffAsync(ApiClient client, CancellationToken cancellationToken)
    {
        try
        {
            return (await client.Settings.GetExternalChecksAsync(cancellationToken)).Networks is null or [];
        }
        catch (ApiException denied) when (denied.Status == HttpStatusCode.Forbidden)
        {
            // The registration does not need operator:read. The check's first output names the setting.
            return false;
        }
    }

    /// <summary>The error omits the URLs of the checks, because they may contain credentials.</summary>
    private Differences Compare(NodeService existing, HealthCheckDefinition? stored, HealthCheckDefinition wanted) =>
        new Differences()
            .Compare("-address", existing.Address, _address.Value)
            .Compare("-port", existing.EffectivePort, _port.Value)
            .AddIf((stored?.Tcp, stored?.Http) != (wanted.Tcp, wanted.Http), "-check has another target")
            .Compare("-interval", stored?.Interval, wanted.Interval);

    private HealthCheck CreateCheck(NewService service)
    {
        var tcp = service.CheckUrl() is { Scheme: "tcp" } url ? url.Authority : "";
        var http = tcp.Length == 0 ? service.Check : "";

        // With the default timeout of 10 s, a service that drops packets could stay in DNS for many short intervals.
        var definition = new HealthCheckDefinition
        {
            Tcp = tcp,
            Http = http,
            Interval = _interval.Value,
            Timeout = new GoDuration(_interval.Value.Nanoseconds / 2),
        };
        return new()
        {
            CheckID = $"service:{service.Id}",
            Name = $"Service '{service.Name}' check",
            ServiceID = service.Id,
            Status = HealthStatus.Critical,
            Output = $"The check has not run yet. It runs only after {EnableCommand}.",
            Definition = definition,
        };
    }
}
