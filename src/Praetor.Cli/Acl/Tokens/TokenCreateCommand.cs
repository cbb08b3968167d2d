using Praetor.Cli.Acl.Grants;
using Praetor.Cli.Acl.Templates;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Tokens;

/// <summary>Creates a token: <c>acl token create</c>.</summary>
internal sealed class TokenCreateCommand : AclCommand
{
    private readonly GoFlag<string> _accessor;
    private readonly GoFlag<string> _secret;
    private readonly GoFlag<string> _description;
    private readonly GoFlag<bool> _local;
    private readonly GoFlag<GoDuration> _ttl;
    private readonly GrantFlags _grants;
    private readonly TemplateFlags _templates;
    private readonly FormatFlags _format;

    public TokenCreateCommand()
    {
        _accessor = Flags.AddString("accessor", "", "The accessor ID, a UUID. Generated if it is not given.");
        _secret = Flags.AddString("secret", "", "The secret, a UUID. Generated if it is not given.");
        _description = Flags.AddString("description", "", "A description of the token.");
        _local = Flags.AddBool("local", false, "Makes the token valid in this datacenter only.");
        _ttl = Flags.AddDuration("expires-ttl", GoDuration.Zero, "The time after which the token expires.");
        _grants = new(Flags, hasRoles: true);
        _templates = new(Flags);
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl token create [options]";

    protected override string Description =>
        """
            Creates an ACL token. A token needs at least one policy, role, identity or
            templated policy.

                $ praetor acl token create -description "Web service" -service-identity web
                $ praetor acl token create -policy-name app -expires-ttl 1h
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var templated = await _templates.ReadAsync(call, cancellationToken);
        var grants = (await _grants.ReadAsync(call, cancellationToken)) with { Templated = templated };
        if (grants.IsEmpty)
        {
            throw new CommandException(
                "Cannot create a token without specifying -policy-name, -policy-id, -role-name, -role-id, "
                    + "-service-identity, or -node-identity at least once"
            );
        }

        var token = new AclToken
        {
            AccessorID = _accessor.Value,
            SecretID = _secret.Value,
            Description = _description.Value,
            Local = _local.Value,
            ExpirationTtl = _ttl.Value,
        };
        var created = await call
            .Api.Tokens.CreateAsync(grants.GivenTo(token), cancellationToken)
            .OrFailAsync("Failed to create new token");
        return _format.Show(created, TokenText.Format);
    }
}
