namespace Praetor.Cli.Running;

/// <summary>
/// A command of the command line. One object serves one run, because its flags hold the parsed values.
/// </summary>
public interface ICommand
{
    /// <summary>The help text, with a line end.</summary>
    string Help { get; }

    /// <summary>The names of its flags, without dashes.</summary>
    IEnumerable<string> FlagNames { get; }

    /// <summary>Runs the command to its end, and writes its output to the context.</summary>
    /// <param name="arguments">What follows the command's name; no <c>-h</c> is among them.</param>
    /// <returns>The exit code of the process.</returns>
    Task<int> RunAsync(CommandContext context, IReadOnlyList<string> arguments, CancellationToken cancellationToken);
}
