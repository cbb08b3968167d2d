using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Acl.AuthMethods;

/// <summary>Shows an auth method: <c>acl auth-method read</c>.</summary>
internal sealed class AuthMethodReadCommand : AclCommand
{
    private readonly GoFlag<string> _name;
    private readonly FormatFlags _format;

    public AuthMethodReadCommand()
    {
        _name = Flags.AddString("name", "", "The name of the auth method.");
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl auth-method read [options] -name NAME";

    protected override string Description =>
        """
            Shows an auth method.

                $ praetor acl auth-method read -name ci
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var name = Required(_name, "Must specify the -name parameter");
        var method =
            await call
                .Api.AuthMethods.FindAsync(name, Reading, cancellationToken)
                .OrFailAsync($"Error reading auth method {GoQuote.Quote(name)}")
            ?? throw new CommandException($"Auth method not found with name {GoQuote.Quote(name)}");
        return _format.Show(method, AuthMethodText.Format);
    }
}
