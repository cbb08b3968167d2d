using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.AuthMethods;

/// <summary>Creates an auth method: <c>acl auth-method create</c>.</summary>
internal sealed class AuthMethodCreateCommand : AclCommand
{
    private readonly GoFlag<string> _type;
    private readonly GoFlag<string> _name;
    private readonly AuthMethodFlags _members;
    private readonly FormatFlags _format;

    public AuthMethodCreateCommand()
    {
        _type = Flags.AddString("type", "", "The type of the auth method: kubernetes, jwt, oidc or aws-iam.");
        _name = Flags.AddString("name", "", "The name of the auth method.");
        _members = new(Flags);
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl auth-method create [options] -type TYPE -name NAME";

    protected override string Description =>
        """
            Creates an auth method. Before a client can log in with the auth method, you
            must also create a binding rule that matches the client.

                $ praetor acl auth-method create -type jwt -name ci -config @jwt.json
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var named = new AclAuthMethod { Type = Required(_type), Name = Required(_name) };
        var method = await _members.ApplyAsync(call, named, cancellationToken);
        var created = await call
            .Api.AuthMethods.CreateAsync(method, cancellationToken)
            .OrFailAsync("Failed to create new auth method");
        return _format.Show(created, AuthMethodText.Format);
    }
}
