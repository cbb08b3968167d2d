using System.Globalization;
using Microsoft.Extensions.Logging;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Platform.Network;
using Praetor.Registrator;

namespace Praetor.Commands;

/// <summary>Registers the services of an engine's containers with an agent: <c>registrator</c>.</summary>
internal sealed class RegistratorCommand : Command
{
    private readonly RegistratorFlags _flags;

    public RegistratorCommand() => _flags = new RegistratorFlags(Flags);

    protected override string Usage => "praetor registrator [options] URI";

    protected override string Description =>
        """
            Registers a service with the agent for each published port of a Docker or
            Podman container. A container's SERVICE_ variables and labels configure its
            services. DOCKER_HOST selects the container engine.

            The URI of the agent is consul://HOST:PORT, consul-tls://HOST:PORT or
            consul-unix:///PATH. The ACL token and the TLS files come from environment
            variables.

                $ praetor registrator consul://localhost:8500
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        // Flags may also follow the URI.
        if (
            arguments is not [var uri, ..]
            || Flags.Parse([.. arguments.Skip(1)]) != FlagOutcome.Parsed
            || Flags.Arguments.Count > 0
        )
        {
            context.Error.WriteFailure(Flags.Error.Length > 0 ? Flags.Error : "Exactly one URI must be given.");
            context.Error.Write(context.Named(Help));
            return ExitCodes.Failure;
        }

        using var end = new EndSignal(context, cancellationToken);
        var program = new RegistratorProgram(new SocketWebClient(context.Clock), context.Clock, new Logger(context));
        return await program.RunAsync(_flags, uri, context.Environment, end.Token)
            ? ExitCodes.Success
            : ExitCodes.Failure;
    }

    /// <summary>Writes each message to standard error as one line with the local time, and without a level.</summary>
    private sealed class Logger(CommandContext context) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            var time = context.Clock.GetLocalNow().ToString("yyyy/MM/dd HH:mm:ss", CultureInfo.InvariantCulture);
            context.Error.Log($"{time} {formatter(state, exception).ReplaceLineEndings(" ")}");
        }
    }
}
