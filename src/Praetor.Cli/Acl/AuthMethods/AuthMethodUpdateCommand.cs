using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.AuthMethods;

/// <summary>Changes an auth method: <c>acl auth-method update</c>.</summary>
internal sealed class AuthMethodUpdateCommand : AclCommand
{
    private readonly GoFlag<string> _name;
    private readonly AuthMethodFlags _members;
    private readonly GoFlag<bool> _noMerge;
    private readonly FormatFlags _format;

    public AuthMethodUpdateCommand()
    {
        _name = Flags.AddString("name", "", "The name of the auth method.");
        _members = new(Flags);
        _noMerge = Flags.AddBool("no-merge", false, "Clears every field that you do not set with a flag.");
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl auth-method update [options] -name NAME";

    protected override string Description =>
        """
            Updates an auth method. Fields that you do not set with a flag keep their
            values.

                $ praetor acl auth-method update -name ci -max-token-ttl 1h
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var name = Required(_name, "Cannot update an auth method without specifying the -name parameter");
        var stored =
            await call
                .Api.AuthMethods.FindAsync(name, new(), cancellationToken)
                .OrFailAsync("Error when retrieving current auth method")
            ?? throw new CommandException($"Auth method not found with name {GoQuote.Quote(name)}");
        var kept = _noMerge.Value ? new AclAuthMethod { Name = stored.Name, Type = stored.Type } : stored;
        var method = await _members.ApplyAsync(call, kept, cancellationToken);
        var updated = await call
            .Api.AuthMethods.UpdateAsync(name, method, cancellationToken)
            .OrFailAsync($"Error updating auth method {GoQuote.Quote(name)}");
        return _format.Show(updated, AuthMethodText.Format);
    }
}
