namespace Praetor.Cli.Running;

/// <summary>
/// Says whether a repeatable command has changed anything. See "Repeat the commands in a script or with Ansible" in
/// docs/howto/start-a-secure-cluster.md.
/// </summary>
/// <param name="Output">The text for standard output, which may be empty.</param>
/// <param name="Reason">Why there was nothing to do. It is null after a change.</param>
public sealed record CommandOutcome(string Output, string? Reason)
{
    /// <summary>
    /// Scripts match on this phrase, so it must never change. It differs from "Nothing was changed", which ends the
    /// message of a failed command.
    /// </summary>
    public const string UnchangedPhrase = "Nothing to do";

    public bool IsChange => Reason is null;

    public static CommandOutcome Changed(string output = "") => new(output, Reason: null);

    /// <param name="reason">A sentence that begins in lowercase, and says what exists already.</param>
    /// <param name="output">A result that the command also prints after a change, such as a secret.</param>
    public static CommandOutcome Unchanged(string reason, string output = "") => new(output, reason);

    /// <summary>The phrase goes to standard error, because some commands print only a secret to standard output.</summary>
    /// <returns>The exit code.</returns>
    public int Print(CommandContext context)
    {
        if (Reason is not null)
        {
            context.Error.WriteLine($"{UnchangedPhrase}: {Reason}");
        }

        if (Output.Length > 0)
        {
            context.Output.WriteLine(Output);
        }

        return ExitCodes.Success;
    }
}
