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
        _description = Flags.AddString("description", "", "What the token is for.");
        _format = new(Flags);
    }

    protected override string Usage => "consul acl token clone [options] -accessor-id ID";

    protected override string Description => "Creates a token with the permissions of another.";

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var id = await _accessor.ReadAsync(call, AccessorFlags.MissingForUpdate, cancellationToken);
        var clone = await call
            .Api.CloneTokenAsync(id, _description.Value, cancellationToken)
            .OrFailAsync("Error cloning token");
        return _format.Show(clone, TokenText.Of);
    }
}
