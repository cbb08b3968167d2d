using System.Text;
using System.Text.RegularExpressions;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Connect.Envoy;

/// <summary>Defines the flags that select Envoy's executable, and starts Envoy.</summary>
internal sealed partial class EnvoyProgram(GoFlagSet flags)
{
    // The agent closes the xDS stream of an older Envoy. There is no maximum, because Envoy's API is stable.
    private static readonly Version VersionMin = new(1, 23, 0);

    // With any of these options, the user manages hot restarts. Otherwise hot restarts are disabled, because a second
    // Envoy on the host would conflict with the first one's shared memory.
    private static readonly string[] HotRestartOptions =
    [
        "--disable-hot-restart",
        "--restart-epoch",
        "--hot-restart-version",
        "--drain-time-s",
        "--parent-shutdown-time-s",
    ];

    private readonly GoFlag<string> _path = flags.AddString(
        "envoy-binary",
        "",
        "The `path` of the Envoy executable. By default, the command searches PATH for envoy."
    );
    private readonly GoFlag<bool> _ignoresVersion = flags.AddBool(
        "ignore-envoy-compatibility",
        false,
        "Starts Envoy without checking its version."
    );

    private string Path => _path.Value.Length > 0 ? _path.Value : "envoy";

    /// <summary>
    /// Replaces this process with Envoy. On systems that cannot do that, it returns Envoy's exit code.
    /// </summary>
    /// <param name="arguments">The user's options for Envoy.</param>
    /// <exception cref="CommandException">Envoy is too old, or cannot be started.</exception>
    public async Task<int> RunAsync(
        CommandContext context,
        string bootstrap,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (!_ignoresVersion.Value)
        {
            await RejectOldAsync(context, cancellationToken);
        }

        string[] restart = arguments.Any(static it => HotRestartOptions.Contains(it.Split('=', ' ')[0]))
            ? []
            : [HotRestartOptions[0]];
        context.Output.Flush();
        context.Error.Flush();
        try
        {
            return context.HandOver(
                file => [Path, "--config-path", file, .. restart, .. arguments],
                Encoding.UTF8.GetBytes(bootstrap)
            );
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new CommandException($"Couldn't start envoy binary {Path}: {failure.Message}");
        }
    }

    private async Task RejectOldAsync(CommandContext context, CancellationToken cancellationToken)
    {
        var run = await ProgramRun.RunAsync(context, [Path, "--version"], "", cancellationToken);
        if (run.Fault is { } fault)
        {
            throw new CommandException($"Couldn't run envoy binary: {fault}");
        }

        if (!Version.TryParse(VersionText().Match(run.Output).Groups[1].Value, out var version))
        {
            context.Error.WriteLine($"The output of {Path} --version has no version number. Starting Envoy anyway.");
        }
        else if (version < VersionMin)
        {
            throw new CommandException(
                $"Envoy version {version} is not supported: the oldest supported version is {VersionMin}. To start "
                    + "Envoy anyway, pass -ignore-envoy-compatibility."
            );
        }
    }

    // envoy  version: COMMIT/1.26.4/Clean/RELEASE/BoringSSL
    [GeneratedRegex(@"/([0-9]+\.[0-9]+\.[0-9]+)")]
    private static partial Regex VersionText();
}
