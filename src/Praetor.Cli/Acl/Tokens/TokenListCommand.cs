using Praetor.Cli.Running;

namespace Praetor.Cli.Acl.Tokens;

/// <summary>Lists tokens: <c>acl token list</c>.</summary>
internal sealed class TokenListCommand : AclCommand
{
    private readonly FormatFlags _format;

    public TokenListCommand() => _format = new(Flags);

    protected override string Usage => "praetor acl token list [options]";

    protected override string Description =>
        """
            Lists tokens.

                $ praetor acl token list
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var tokens = await call
            .Api.Tokens.ListAsync(Reading, cancellationToken)
            .OrFailAsync("Failed to retrieve the token list");
        return _format.ShowAll(tokens, TokenText.Format, separator: "\n");
    }
}
