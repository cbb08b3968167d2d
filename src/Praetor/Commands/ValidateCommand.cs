using Praetor.Cli.Running;
using Praetor.Configuration;
using Praetor.Foundation.Flags;
using Praetor.Platform.Files;
using Praetor.Platform.Network;

namespace Praetor.Commands;

/// <summary>
/// The command <c>validate</c>, which checks configuration files and directories without starting an agent.
/// </summary>
internal sealed class ValidateCommand : Command
{
    private readonly GoFlag<string> _format;
    private readonly GoFlag<bool> _quiet;

    public ValidateCommand()
    {
        _format = Flags.AddString(
            "config-format",
            "",
            "The format of files that have no .hcl or .json extension: hcl or json."
        );
        _quiet = Flags.AddBool("quiet", false, "Prints nothing if the configuration is valid.");
    }

    protected override string Usage => "praetor validate [options] FILE_OR_DIRECTORY...";

    protected override string Description =>
        """
            Validates configuration files and directories in the same way as an agent does
            at startup. The exit code is 0 if the configuration is valid.

                $ praetor validate /etc/consul.d
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var outcome = ConfigValidation.Run(
            arguments,
            _format.Value,
            _quiet.Value,
            new ConfigFiles(),
            new MachineNetwork()
        );
        foreach (var line in outcome.Output)
        {
            context.Output.WriteLine(line);
        }

        foreach (var line in outcome.Errors)
        {
            context.Error.WriteFailure(line);
        }

        return Task.FromResult(outcome.IsValid ? ExitCodes.Success : ExitCodes.Failure);
    }
}
