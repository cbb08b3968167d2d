using Praetor.Cli.Acl.Tokens;
using Praetor.Cli.Running;

namespace Praetor.Cli.Acl;

/// <summary>Creates the first management token: <c>acl bootstrap</c>.</summary>
internal sealed class BootstrapCommand : AclCommand
{
    private readonly FormatFlags _format;

    public BootstrapCommand() => _format = new(Flags, metaHelp: null);

    protected override bool CreatesToken => true;

    protected override string Usage => "praetor acl bootstrap [options] [FILE|-]";

    protected override string Description =>
        """
            Creates the first management token of a cluster. The command works only once.
            By default, the servers generate the token's secret. To choose the secret
            yourself, pass a FILE that contains a UUID, or pass - to read standard input.

                $ praetor acl bootstrap
            """;

    protected override bool TakesArguments => true;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var source = Flags.Arguments switch
        {
            [] => "",
            ["-"] => "-",
            [var file] => "@" + file,
            var all => throw new CommandException($"Too many arguments (expected 0 or 1, got {all.Count})"),
        };
        var secret = await call.LoadAsync(source, "Error reading provided token", cancellationToken);

        // Validate the format first, because the bootstrap token cannot be read again.
        _ = _format.IsJson;
        var token = await call
            .Api.BootstrapAsync(secret.Trim(), cancellationToken)
            .OrFailAsync("Failed ACL bootstrapping");
        return _format.Show(token, TokenText.Format);
    }
}
