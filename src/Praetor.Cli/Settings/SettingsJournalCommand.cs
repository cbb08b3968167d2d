using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Journal;

namespace Praetor.Cli.Settings;

/// <summary>Replaces the prefixes whose old values the journal keeps: <c>settings journal</c>.</summary>
internal sealed class SettingsJournalCommand : ApiCommand
{
    private readonly GoFlag<IReadOnlyList<string>> _keep;
    private readonly GoFlag<IReadOnlyList<string>> _except;

    public SettingsJournalCommand()
        : base(HttpFlagKinds.Client)
    {
        _keep = Flags.AddList(
            "keep",
            "A KV `prefix` whose old values are kept. The empty prefix matches every key. May be repeated."
        );
        _except = Flags.AddList(
            "except",
            "A KV `prefix` whose old values are not kept. May be repeated. The default is vault/."
        );
    }

    protected override string Usage => "praetor settings journal [options] [off]";

    protected override string Description =>
        """
            Replaces the list of KV prefixes for which the journal keeps old values. The
            servers immediately discard the old values of all other keys. With "off", the
            journal keeps no old values. This command requires operator:write.

                $ praetor settings journal -keep config/ -except config/secrets/
                $ praetor settings journal off
            """;

    protected override bool LocksHost => true;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var isOff = arguments is ["off"] && !_keep.IsSet && !_except.IsSet;
        if (!isOff && (arguments.Count > 0 || !_keep.IsSet))
        {
            return Task.FromResult(FailWithHelp(context, "Pass either at least one -keep, or only \"off\"."));
        }

        var prefixes = new JournalPrefixes { Keep = _keep.Value, Except = _except.IsSet ? _except.Value : null };
        return RequestAsync(
            context,
            "Error changing the journal's prefixes",
            async client =>
            {
                // Only the leader knows the default of -except. It writes nothing if the stored prefixes are the same.
                var before = SettingsText.Format(await client.Settings.JournalAsync(cancellationToken));
                await client.Settings.SetJournalAsync(prefixes, cancellationToken);
                var after = SettingsText.Format(await client.Settings.JournalAsync(cancellationToken));
                var outcome =
                    before == after
                        ? CommandOutcome.Unchanged("the journal already has these prefixes.", after)
                        : CommandOutcome.Changed(after);
                return outcome.Print(context);
            }
        );
    }
}
