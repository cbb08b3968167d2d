using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.ConfigEntries;

/// <summary>Deletes a config entry: <c>config delete</c>.</summary>
internal sealed class ConfigDeleteCommand : ApiCommand
{
    private readonly GoFlag<string> _kind;
    private readonly GoFlag<string> _name;
    private readonly GoFlag<string> _filename;
    private readonly GoFlag<bool> _cas;
    private readonly GoFlag<ulong> _modifyIndex;

    public ConfigDeleteCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _kind = Flags.AddString("kind", "", "The kind of config entry, such as service-defaults.");
        _name = Flags.AddString("name", "", "The name of the config entry.");
        _filename = Flags.AddString(
            "filename",
            "",
            "Reads the kind and the name from this config entry file, instead of from -kind and -name."
        );
        _cas = Flags.AddBool(
            "cas",
            false,
            "Uses check-and-set: deletes the config entry only if its ModifyIndex equals -modify-index."
        );
        _modifyIndex = Flags.AddUnsigned("modify-index", 0, "The ModifyIndex that -cas expects.");
    }

    protected override string Usage => "praetor config delete [options] -kind KIND -name NAME";

    protected override string Description =>
        """
            Deletes a config entry. The command also succeeds if the config entry does not
            exist.

                $ praetor config delete -kind service-defaults -name web
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (ValidateFlags() is { } wrong)
        {
            return Fail(context, wrong);
        }

        var (kind, name) = (_kind.Value, _name.Value);
        if (_filename.Value.Length > 0)
        {
            var (entry, fault) = await ConfigEntryFile.ReadAsync(context, _filename.Value, cancellationToken);
            if (entry is null)
            {
                return Fail(context, fault);
            }

            (kind, name) = (entry.Kind, entry.Name);
        }

        return await RequestAsync(
            context,
            $"Error deleting config entry {kind}/{name}",
            async client =>
            {
                ulong? index = _cas.Value ? _modifyIndex.Value : null;
                if (!await client.ConfigEntries.DeleteAsync(kind, name, index, cancellationToken))
                {
                    return Fail(context, $"Config entry not deleted: {kind}/{name}");
                }

                context.Output.WriteLine($"Config entry deleted: {kind}/{name}");
                return ExitCodes.Success;
            }
        );
    }

    private string? ValidateFlags()
    {
        if (_filename.Value.Length > 0)
        {
            return _kind.Value.Length > 0 || _name.Value.Length > 0
                ? "filename can't be used with kind or name"
                : ValidateIndex();
        }

        if (_kind.Value.Length == 0)
        {
            return "Must specify the -kind or -filename parameter";
        }

        if (_name.Value.Length == 0)
        {
            return "Must specify the -name parameter";
        }

        return ValidateIndex();
    }

    private string? ValidateIndex() =>
        _cas.Value && _modifyIndex.Value == 0 ? "Must specify a -modify-index greater than 0 with -cas"
        : !_cas.Value && _modifyIndex.Value > 0 ? "Cannot specify a -modify-index without -cas"
        : null;
}
