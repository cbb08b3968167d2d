using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Drains;

/// <summary>Takes an instance or a node out of service without a failed call, and puts it back: <c>drain</c>.</summary>
internal sealed class DrainCommand : ApiCommand
{
    // A built-in proxy reports its open requests every five seconds.
    private static readonly GoDuration WaitMin = GoDuration.FromSeconds(6);

    private readonly GoFlag<string> _service;
    private readonly GoFlag<bool> _ends;
    private readonly GoFlag<long> _keep;
    private readonly GoFlag<IReadOnlyList<string>> _except;
    private readonly GoFlag<GoDuration> _wait;
    private readonly GoFlag<GoDuration> _timeout;

    public DrainCommand()
        : base(HttpFlagKinds.Client)
    {
        _service = Flags.AddString(
            "service",
            "",
            "The ID of a service instance. Without this flag, the command applies to the whole node."
        );
        _ends = Flags.AddBool("end", false, "Runs the health checks, and ends the drain when they pass.");
        _keep = Flags.AddInteger("keep", 1, "How many healthy instances each service must keep. The minimum is 1.");
        _except = Flags.AddList("except", "The `name` of a service that may lose all instances. May be repeated.");
        _wait = Flags.AddDuration(
            "wait",
            GoDuration.FromSeconds(10),
            "The shortest wait after the instance has left service discovery. The minimum is 6s."
        );
        _timeout = Flags.AddDuration("timeout", GoDuration.FromSeconds(300), "The time limit for the whole command.");
    }

    protected override string Usage => "praetor drain [options]";

    protected override string Description =>
        """
            Takes a service instance or the agent's node out of service, so that you can
            stop it without a failed call. The command waits until enough other instances
            are healthy, and starts maintenance mode. It then waits until clients have
            noticed, and until the built-in sidecars have no open requests.

            The exit code is 0 if you can stop the instance, 1 if it is not drained, and 2
            if it is drained but may still have open requests.

            With -end, the command runs the health checks until they pass, and then puts
            the instance back. If they do not pass, the instance stays drained, and the
            exit code is 1.

            The ACL token needs service:write for an instance, or node:write for the node.

                $ praetor drain -service web && systemctl restart web && praetor drain -end -service web
                $ praetor drain -keep 2 -except cron
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (ValidateFlags(arguments) is { } fault)
        {
            return Task.FromResult(Fail(context, fault));
        }

        return RequestAsync(
            context,
            _ends.Value ? "Error ending the drain" : "Error starting the drain",
            client =>
            {
                var target = new DrainTarget(client, context, _service.Value, _timeout.Value, cancellationToken);
                return _ends.Value
                    ? new DrainEnd(target).RunAsync()
                    : new DrainStart(target, (int)_keep.Value, _except.Value, _wait.Value).RunAsync();
            }
        );
    }

    private string? ValidateFlags(IReadOnlyList<string> arguments)
    {
        if (arguments.Count > 0)
        {
            return "The command takes no arguments. Select an instance with -service, or run the command on the node to drain.";
        }

        // An unset variable in a script must not drain the whole node.
        if (_service is { IsSet: true, Value: "" })
        {
            return "-service cannot be empty. To select the whole node, omit the flag.";
        }

        if (_ends.Value)
        {
            return _keep.IsSet || _except.IsSet || _wait.IsSet
                ? "-keep, -except and -wait cannot be used with -end."
                : null;
        }

        if (_keep.Value is < 1 or > int.MaxValue)
        {
            return "-keep must be a number of instances, and at least 1. To drain without protection, use `praetor maint`.";
        }

        if (_wait.Value < WaitMin)
        {
            return $"-wait must be at least {WaitMin}, because a proxy reports its open requests every five seconds.";
        }

        return _timeout.Value <= _wait.Value ? $"-timeout must be longer than -wait, which is {_wait.Value}." : null;
    }
}
