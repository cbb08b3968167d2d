using System.Globalization;
using Praetor.Cli.Completion;

namespace Praetor.Cli.Running;

/// <summary>
/// Finds and runs the command for a command line. It handles the help and version flags before the command parses its
/// own. A help flag may appear anywhere before <c>--</c>, because scripts also write <c>kv get KEY -h</c>.
/// </summary>
public sealed class CommandRunner(CommandTable table)
{
    private const string InstallFlag = "autocomplete-install";
    private const string UninstallFlag = "autocomplete-uninstall";

    /// <summary>Runs a command line, given without the program's name, and returns the exit code.</summary>
    public async Task<int> RunAsync(
        CommandContext context,
        IReadOnlyList<string> line,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await DispatchAsync(context, line, cancellationToken);
        }
        finally
        {
            context.Output.Flush();
            context.Error.Flush();
        }
    }

    private async Task<int> DispatchAsync(
        CommandContext context,
        IReadOnlyList<string> line,
        CancellationToken cancellationToken
    )
    {
        if (context.Environment(CommandCompletion.LineVariable) is { Length: > 0 } typed)
        {
            return Complete(context, typed);
        }

        var first = line.TakeWhile(argument => argument.StartsWith('-') && argument != "--").Count();
        var flags = line.Take(first).ToList();
        var words = line.Skip(first).ToList();
        if (flags.Any(flag => flag is "-v" or "-version" or "--version"))
        {
            return await RunAsync(context, ["version"], cancellationToken);
        }

        if (flags.Find(flag => flag.TrimStart('-') is InstallFlag or UninstallFlag) is { } setup)
        {
            return CompletionSetup.Run(context, setup.TrimStart('-') == InstallFlag);
        }

        var wantsHelp = line.TakeWhile(argument => argument != "--").Any(IsHelp);
        if (words.Count == 0 && wantsHelp)
        {
            context.Output.Write(context.Named(Overview()));
            return ExitCodes.Success;
        }

        if (words is ["help", .. var topic] && table.Find(topic) is not null)
        {
            words = topic;
            wantsHelp = true;
        }

        if (table.Find(words) is not var (entry, count))
        {
            return RejectUnknown(context, words);
        }

        var command = entry.Make();
        if (wantsHelp)
        {
            context.Output.Write(context.Named(command.Help));
            return ExitCodes.Success;
        }

        if (flags.Count > 0)
        {
            context.Error.WriteFailure("Invalid flags before the subcommand. Put the flags after the subcommand.");
            context.Error.Write($"\n{context.Named(command.Help)}");
            return ExitCodes.Failure;
        }

        return await command.RunAsync(context, words[count..], cancellationToken);
    }

    private int RejectUnknown(CommandContext context, List<string> words)
    {
        context.Error.Write(context.Named(Overview()));
        if (words is [var word, ..])
        {
            context.Advise(
                word == "help"
                    ? $"For help with a command, type `{context.Name} help COMMAND`."
                    : UnknownWord.AdviceFor(word, table.Below(""))
            );
        }

        return ExitCodes.UnknownCommand;
    }

    /// <summary>Prints the completions that a shell has requested.</summary>
    private int Complete(CommandContext context, string line)
    {
        var point = context.Environment(CommandCompletion.PointVariable);
        var length = int.TryParse(point, CultureInfo.InvariantCulture, out var given) ? given : line.Length;
        foreach (var word in CommandCompletion.Complete(table, line[..Math.Clamp(length, 0, line.Length)]))
        {
            context.Output.WriteLine(word);
        }

        return ExitCodes.Success;
    }

    private string Overview() =>
        "Usage: praetor [--version] [--help] <command> [<args>]\n\nAvailable commands are:\n"
        + CommandList.Format(table.Below(""), 0)
        + "\n";

    private static bool IsHelp(string argument) => argument is "-h" or "-help" or "--help";
}
