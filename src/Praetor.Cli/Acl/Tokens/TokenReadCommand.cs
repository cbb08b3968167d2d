using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Acl.Tokens;

/// <summary>Shows a token: <c>acl token read</c>.</summary>
internal sealed class TokenReadCommand : AclCommand
{
    private readonly AccessorFlags _accessor;
    private readonly GoFlag<bool> _self;
    private readonly GoFlag<bool> _expanded;
    private readonly FormatFlags _format;

    public TokenReadCommand()
    {
        _accessor = new(Flags);
        _self = Flags.AddBool(
            "self",
            false,
            "Shows the token that this command runs with. This requires no permission."
        );
        _expanded = Flags.AddBool(
            "expanded",
            false,
            "Also shows the rules of the token's policies, roles and identities. Requires acl:read."
        );
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl token read [options] -accessor-id ID|-self";

    protected override string Description =>
        """
            Shows an ACL token. The secret is shown only if you have acl:write or pass
            -self.

                $ praetor acl token read -self
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var self = _self.Value
            ? await call.Api.Tokens.ReadAsync("self", Reading, cancellationToken).OrFailAsync("Error reading token")
            : null;
        var id = self?.AccessorID ?? await _accessor.ReadAsync(call, AccessorFlags.Missing, cancellationToken);
        var failure = $"Error reading token {GoQuote.Quote(id)}";
        if (!_expanded.Value)
        {
            var token = self ?? await call.Api.Tokens.ReadAsync(id, Reading, cancellationToken).OrFailAsync(failure);
            return _format.Show(token, TokenText.Format);
        }

        var expanded = await call.Api.ReadExpandedAsync(id, Reading, cancellationToken).OrFailAsync(failure);
        return _format.IsJson
            ? AclJson.Text(AclJson.From(expanded))
            : await new ExpandedTokenText(call.Api, expanded)
                .ReadAsync(_format.ShowsMeta, cancellationToken)
                .OrFailAsync(failure);
    }
}
