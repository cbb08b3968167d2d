using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Acl.Tokens;

/// <summary><c>-accessor-id</c> and its former name.</summary>
/// <param name="warning">Printed for <c>-id</c>. Consul's text differs between commands.</param>
internal sealed class AccessorFlags(GoFlagSet flags, string warning = AccessorFlags.UseAccessor)
{
    public const string UseAccessor = "Use the -accessor-id parameter to specify token by Accessor ID";
    public const string Missing = "Must specify the -accessor-id parameter";
    public const string MissingForUpdate = "Cannot update a token without specifying the -accessor-id parameter";

    private readonly GoFlag<string> _accessor = flags.AddString(
        "accessor-id",
        "",
        "The token's accessor ID, a unique prefix of it, or \"anonymous\"."
    );
    private readonly GoFlag<string> _id = flags.AddString("id", "", "Deprecated: use -accessor-id.");

    public Task<string> ReadAsync(AclCall call, string missing, CancellationToken cancellationToken)
    {
        var prefix = _accessor.Value;
        if (prefix.Length == 0)
        {
            prefix = _id.Value.Length > 0 ? _id.Value : throw new CommandException(missing);
            call.Context.Error.WriteLine(warning);
        }

        return call.TokenIdAsync(prefix, cancellationToken).OrFailAsync("Error determining token ID");
    }
}
