using Praetor.Foundation.Files;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Running;

/// <summary>
/// A command with flags. Parses the flags and prints their errors and help; the subclass does the work.
/// </summary>
public abstract class Command : ICommand
{
    /// <summary>The command's flags, which subclasses declare in their constructors.</summary>
    protected GoFlagSet Flags { get; } = new();

    /// <summary>The flags that this command does not share with the others.</summary>
    protected IEnumerable<GoFlag> OwnFlags => Flags.Flags.Where(flag => !IsShared(flag));

    /// <summary>The first line of the help: <c>praetor kv get [options] KEY</c>.</summary>
    protected abstract string Usage { get; }

    /// <summary>The help text, as wrapped sentences followed by examples that are indented by four spaces.</summary>
    protected abstract string Description { get; }

    /// <summary>
    /// Whether the error of a flag is printed again below the help, as Consul's command of this name does.
    /// </summary>
    protected virtual bool RepeatsFlagError => false;

    /// <summary>The exit code after an unknown or invalid flag.</summary>
    private protected virtual int FlagErrorExitCode => ExitCodes.Failure;

    /// <summary>
    /// Whether the command waits for other such commands on this host. A command that compares what exists before it
    /// changes something needs this, and reports a <see cref="CommandOutcome"/>.
    /// </summary>
    protected virtual bool LocksHost => false;

    /// <inheritdoc/>
    public string Help => CommandHelp.Format(Usage, Description, OwnFlags, Flags.Flags.Where(IsShared));

    /// <inheritdoc/>
    public IEnumerable<string> FlagNames => Flags.Flags.Select(static flag => flag.Name);

    /// <inheritdoc/>
    public async Task<int> RunAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (ParseFlags(context, arguments) is { } exit)
            {
                return exit;
            }

            using var held = LocksHost ? await context.LockHostAsync(context, cancellationToken) : null;
            return await ExecuteAsync(context, Flags.Arguments, cancellationToken);
        }
        catch (Exception failure) when (failure is CommandException or UserInputException)
        {
            return Fail(context, failure.Message);
        }
    }

    /// <summary>
    /// Parses the flags. Returns null if the command can continue. Otherwise it prints the help and returns the exit
    /// code.
    /// </summary>
    private protected int? ParseFlags(CommandContext context, IReadOnlyList<string> arguments)
    {
        switch (Flags.Parse(arguments))
        {
            case FlagOutcome.Help:
                context.Output.Write(context.Named(Help));
                return ExitCodes.Success;
            case FlagOutcome.Rejected:
                context.Error.WriteFailure(Flags.Error);
                context.Error.Write(context.Named(Help));
                return RepeatsFlagError ? Fail(context, $"Error parsing flags: {Flags.Error}") : FlagErrorExitCode;
            default:
                return null;
        }
    }

    /// <summary>Parses the flags that follow the first arguments, which Consul's commands do not allow.</summary>
    private protected int? ParseFlagsAfter(int count, CommandContext context, IReadOnlyList<string> arguments)
    {
        if (ParseFlags(context, [.. arguments.Skip(count)]) is { } exit)
        {
            return exit;
        }

        RejectMoreThan(count, [.. arguments.Take(count), .. Flags.Arguments]);
        return null;
    }

    /// <summary>Does the command's work, with its flags read.</summary>
    /// <param name="arguments">What follows the flags.</param>
    /// <exception cref="CommandException">The command has failed. The message is printed.</exception>
    protected abstract Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    );

    /// <summary>Whether the flag is one of the connection flags that many commands share.</summary>
    private protected virtual bool IsShared(GoFlag flag) => false;

    /// <exception cref="CommandException">
    /// There are more arguments; flags after the first argument count as arguments.
    /// </exception>
    private protected static void RejectMoreThan(int count, IReadOnlyList<string> arguments)
    {
        if (arguments.Count > count)
        {
            throw new CommandException($"Too many arguments (expected {count}, got {arguments.Count})");
        }
    }

    /// <summary>Prints the error and returns the exit code for it.</summary>
    private protected static int Fail(CommandContext context, string error)
    {
        context.Error.WriteFailure(error);
        return ExitCodes.Failure;
    }

    /// <summary>Prints the error, a blank line and the help.</summary>
    private protected int FailWithHelp(CommandContext context, string error)
    {
        context.Error.WriteFailure(error);
        context.Error.Write($"\n{context.Named(Help)}");
        return ExitCodes.Failure;
    }
}
