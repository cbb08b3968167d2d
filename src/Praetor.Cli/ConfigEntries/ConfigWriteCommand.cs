using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.ConfigEntries;

/// <summary>Writes a config entry: <c>config write</c>.</summary>
internal sealed class ConfigWriteCommand : ApiCommand
{
    private readonly GoFlag<bool> _cas;
    private readonly GoFlag<ulong> _modifyIndex;

    public ConfigWriteCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _cas = Flags.AddBool(
            "cas",
            false,
            "Uses check-and-set: writes the config entry only if its ModifyIndex equals -modify-index. With the "
                + "index 0, the config entry must not exist yet."
        );
        _modifyIndex = Flags.AddUnsigned("modify-index", 0, "The ModifyIndex that -cas expects.");
    }

    protected override string Usage => "praetor config write [options] FILE";

    protected override string Description =>
        """
            Creates or replaces a config entry from a FILE in HCL or JSON. Pass - to read
            standard input.

                $ praetor config write web.hcl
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

        return await RequestAsync(
            context,
            $"Error writing config entry {entry.Kind}/{entry.Name}",
            async client =>
            {
                ulong? index = _cas.Value ? _modifyIndex.Value : null;
                var result = await client.ConfigEntries.WriteWithWarningAsync(entry.Json, index, cancellationToken);
                if (!result.IsWritten)
                {
                    return Fail(context, $"Config entry not updated: {entry.Kind}/{entry.Name}");
                }

                context.Output.WriteLine($"Config entry written: {entry.Kind}/{entry.Name}");
                foreach (var warning in new[] { entry.Warning, result.Warning }.OfType<string>())
                {
                    context.Error.WriteLine($"WARNING: {warning}");
                }

                return ExitCodes.Success;
            }
        );
    }
}
