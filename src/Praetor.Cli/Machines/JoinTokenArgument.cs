using Praetor.Cli.Running;
using Praetor.Foundation.Files;
using Praetor.Model.Machines;

namespace Praetor.Cli.Machines;

/// <summary>
/// Reads a join token from an argument. The argument <c>-</c> means standard input, because every local user can read
/// the arguments of a process.
/// </summary>
public static class JoinTokenArgument
{
    /// <returns>Null if the argument is neither <c>-</c> nor a join token.</returns>
    /// <exception cref="CommandException">The first line of standard input is not a join token.</exception>
    public static async Task<JoinToken?> ReadAsync(
        CommandContext context,
        string argument,
        CancellationToken cancellationToken
    )
    {
        if (argument != "-")
        {
            return JoinToken.Parse(argument.Trim());
        }

        if (context.Error.IsTerminal)
        {
            context.Error.WriteLine("Reading the join token from standard input.");
            context.Error.Flush();
        }

        var line = await UserInput.ReadFirstLineAsync(context.Input, UserInput.StandardInput, cancellationToken);
        return JoinToken.Parse(line.Trim())
            ?? throw new CommandException("The first line of standard input must be a complete join token.");
    }
}
