using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Acl.Tokens;

/// <summary>Creates a token with the permissions of another: <c>acl token clone</c>.</summary>
internal sealed class TokenCloneCommand : AclCommand
{
    private readonly AccessorFlags _accessor;
    private readonly GoFlag<string> _description;
    private readonly FormatFlags _format;

    public TokenCloneCommand()
    {
        _accessor = new(Flags, "The -id parameter is deprecated. Use the -accessor-id parameter instead.");
        _description = Flags.AddString("description", "", "A description of the token.");
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl token clone [options] -accessor-id ID";

    protected override string Description =>
        """
            Creates a new ACL token that has the same permissions as an existing token.

                $ praetor acl token clone -accessor-id 986193b5
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var id = await _accessor.ReadAsync(call, AccessorFlags.MissingForUpdate, cancellationToken);
        var clone = await call
            .Api.CloneTokenAsync(id, _description.Value, cancellationToken)
            .OrFailAsync("Error cloning token");
        return _format.Show(clone, TokenText.Format);
    }
}
