using Praetor.Cli.Running;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Acl.Tokens;

/// <summary>Deletes a token: <c>acl token delete</c>.</summary>
internal sealed class TokenDeleteCommand : AclCommand
{
    private readonly AccessorFlags _accessor;

    public TokenDeleteCommand() => _accessor = new(Flags, AccessorFlags.UseAccessor + ".");

    protected override string Usage => "praetor acl token delete [options] -accessor-id ID";

    protected override string Description =>
        """
            Deletes a token.

                $ praetor acl token delete -accessor-id 986193b5
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var id = await _accessor.ReadAsync(call, AccessorFlags.Missing, cancellationToken);
        await call
            .Api.Tokens.DeleteAsync(id, cancellationToken)
            .OrFailAsync($"Error deleting token {GoQuote.Quote(id)}");
        return $"Token {GoQuote.Quote(id)} deleted successfully";
    }
}
