using Praetor.Cli.Running;

namespace Praetor.Cli.Completion;

/// <summary>
/// Makes the user's shells ask this program for completions: <c>-autocomplete-install</c> and
/// <c>-autocomplete-uninstall</c>.
/// </summary>
internal static class CompletionSetup
{
    /// <summary>The name by which scripts for Consul call the program.</summary>
    private const string CommandName = "consul";

    /// <summary>Installs or uninstalls the completion, and returns the exit code.</summary>
    /// <param name="context">Provides the home directory and the error output.</param>
    /// <param name="install">True to install, false to uninstall.</param>
    public static int Run(CommandContext context, bool install)
    {
        var home = context.Environment("HOME") ?? "";
        var files = home.Length == 0 ? [] : FilesIn(home, context.Program);
        if (files.Count == 0)
        {
            context.Error.WriteFailure(
                "Did not find any shells to install: there is no .bashrc, .zshrc or .config/fish"
            );
            return ExitCodes.Failure;
        }

        try
        {
            foreach (var file in files)
            {
                if (install)
                {
                    file.Install();
                }
                else
                {
                    file.Uninstall();
                }
            }

            return ExitCodes.Success;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            context.Error.WriteFailure($"Error updating the shell's startup files: {failure.Message}");
            return ExitCodes.Failure;
        }
    }

    private static List<ShellFile> FilesIn(string home, string program)
    {
        var names = string.Join(' ', new[] { CommandName, Path.GetFileName(program) }.Distinct());
        // With "-o default", bash completes file names if this program has no candidate.
        var complete = $"complete -o default -C {Quote(program)} {names}";
        var files = new List<ShellFile>();
        AddIf(File.Exists, ".bashrc", "", [complete]);
        AddIf(File.Exists, ".zshrc", "", ["autoload -U +X bashcompinit && bashcompinit", complete]);
        foreach (var name in names.Split(' '))
        {
            var line = $"complete -c {name} -a '(COMP_LINE=(commandline -cp | string collect -N) {Quote(program)})'";
            AddIf(Directory.Exists, ".config/fish", $"completions/{name}.fish", [line]);
        }

        return files;

        void AddIf(Func<string, bool> exists, string place, string below, IReadOnlyList<string> lines)
        {
            var path = Path.Combine(home, place);
            if (exists(path))
            {
                files.Add(new ShellFile(below.Length == 0 ? path : Path.Combine(path, below), lines));
            }
        }
    }

    private static string Quote(string path) => path.Contains(' ', StringComparison.Ordinal) ? $"\"{path}\"" : path;
}
