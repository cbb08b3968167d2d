using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Wire;
using Praetor.Model.Rotation;
using Praetor.RestClient.Rotation;

namespace Praetor.Cli.Acl.Tokens;

/// <summary>Lists or deletes all tokens from before a time: <c>acl token revoke-older</c>.</summary>
internal sealed class TokenRevokeOlderCommand : ApiCommand
{
    private readonly GoFlag<bool> _applies;
    private readonly GoFlag<bool> _force;

    public TokenRevokeOlderCommand()
        : base(HttpFlagKinds.Server)
    {
        _applies = Flags.AddBool("apply", false, "Deletes the tokens. Without this flag, the command only lists them.");
        _force = Flags.AddBool("force", false, "With -apply, also deletes the tokens that are known to be in use.");
    }

    protected override string Usage => "praetor acl token revoke-older TIME [options]";

    protected override string Description =>
        """
            Deletes every ACL token that was created before TIME, except the anonymous
            token, and replaces the secret with which the servers call each other. Every
            program that still uses such a token stops working. The command fails while a
            running node, an instance from "services add" or "gateway add", a prepared query
            or DNS needs an older token. It requires a token with acl:write that is newer
            than TIME.

            Afterwards, restoring an earlier snapshot needs -allow-revoked-tokens. Run the
            command in each datacenter.

                $ praetor acl token revoke-older 2027-01-31T09:00:00Z
                $ praetor acl token revoke-older 2027-01-31T09:00:00Z -apply
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [var text, ..] || !GoTime.TryParse(text, out var before))
        {
            return FailWithHelp(context, "Pass a time with its time zone, such as 2027-01-31T09:00:00Z.");
        }

        return ParseFlagsAfter(1, context, arguments)
            ?? await RequestAsync(
                context,
                "Error revoking the older tokens",
                async client =>
                {
                    var api = new RotationApi(client.Transport);
                    var revoking = api.RevokeOlderTokensAsync(before, _applies.Value, _force.Value, cancellationToken);
                    await ProgressLine.ShowAsync(context, revoking, () => $"Waiting for the leader");
                    return Describe(await revoking, before).Print(context);
                }
            );
    }

    private CommandOutcome Describe(OlderTokens older, GoTime before)
    {
        var tokens = older.Tokens ?? [];
        if (_applies.Value && !older.Applied)
        {
            return CommandOutcome.Unchanged($"the tokens from before {before} are revoked.");
        }

        var rows = tokens.Select(static it =>
            new[] { it.AccessorID, Columns.Printable(it.UsedBy), Columns.Printable(it.Description) }
        );
        var table =
            tokens.Count == 0
                ? ""
                : $"{Columns.Format([ ["Accessor ID", "Used by", "Description"], .. rows ]).TrimEnd()}\n\n";
        return CommandOutcome.Changed(
            older.Applied
                ? $"{table}Deleted tokens: {tokens.Count}. The servers have a new secret of their own."
                : $"{table}Tokens from before {before}: {tokens.Count}. Known to be in use: "
                    + $"{tokens.Count(static it => it.UsedBy.Length > 0)}. Nothing was changed. To delete them, pass -apply."
        );
    }
}
