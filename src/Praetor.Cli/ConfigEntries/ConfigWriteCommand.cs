using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.ConfigEntries;

/// <summary>Writes a configuration entry: <c>config write</c>.</summary>
internal sealed class ConfigWriteCommand : AgentAskingCommand
{
    private readonly GoFlag<bool> _cas;
    private readonly GoFlag<ulong> _modifyIndex;

    public ConfigWriteCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _cas = Flags.AddBool("cas", false, "Writes only if -modify-index is still the entry's; 0 for a new entry.");
        _modifyIndex = Flags.AddUnsigned("modify-index", 0, "The index for -cas.");
    }

    protected override string Usage => "consul config write [options] FILE";

    protected override string Description =>
        """
            Writes a configuration entry, which FILE has in HCL or JSON; - is standard input.

                $ consul config write web.hcl
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count != 1)
        {
            return Fail(context, "Must provide exactly one positional argument to specify the config entry to write");
        }

        var (entry, fault) = await ConfigEntryFile.ReadAsync(context, arguments[0], cancellationToken);
        if (entry is null)
        {
            return Fail(context, fault);
        }

        return await AskAsync(
            context,
            $"Error writing config entry {entry.Kind}/{entry.Name}",
            async client =>
            {
                ulong? index = _cas.Value ? _modifyIndex.Value : null;
                if (!await client.ConfigEntries.WriteAsync(entry.Json, index, cancellationToken))
                {
                    return Fail(context, $"Config entry not updated: {entry.Kind}/{entry.Name}");
                }

                context.Output.WriteLine($"Config entry written: {entry.Kind}/{entry.Name}");
                if (entry.Warning is { } warning)
                {
                    context.Error.WriteLine($"WARNING: {warning}");
                }

                return ExitCodes.Success;
            }
        );
    }
}
