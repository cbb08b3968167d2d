namespace Praetor.Cli.Running;

/// <summary>Makes the entry of a <see cref="CommandGroup"/> in the table that is being built.</summary>
internal delegate CommandEntry GroupEntry(string name, string synopsis, string description);

/// <summary>A command that only has subcommands, such as <c>kv</c>. By itself it lists them.</summary>
internal sealed class CommandGroup(string name, string description, Func<CommandTable> table) : ICommand
{
    /// <inheritdoc/>
    public string Help =>
        $"Usage: praetor {name} <subcommand> [options] [args]\n\n{CommandHelp.Indent(description)}\n\n"
        + $"Subcommands:\n{CommandList.Format(table().Below(name), name.Length + 1)}";

    /// <inheritdoc/>
    public IEnumerable<string> FlagNames => [];

    /// <inheritdoc/>
    public Task<int> RunAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        context.Error.Write(context.Named(Help));
        if (arguments is [var word, ..])
        {
            context.Advise(UnknownWord.AdviceFor(word, table().Below(name)));
        }

        return Task.FromResult(ExitCodes.Failure);
    }
}
