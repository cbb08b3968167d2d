using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Acl.Policies;

/// <summary>Creates a policy: <c>acl policy create</c>.</summary>
internal sealed class PolicyCreateCommand : AclCommand
{
    private readonly GoFlag<string> _name;
    private readonly PolicyFlags _members;
    private readonly FormatFlags _format;

    public PolicyCreateCommand()
    {
        _name = Flags.AddString("name", "", "The name of the policy.");
        _members = new(Flags);
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl policy create [options] -name NAME";

    protected override string Description =>
        """
            Creates an ACL policy, which is a named set of rules that you can attach to
            tokens and roles.

                $ praetor acl policy create -name app -rules @app.hcl
                $ praetor acl policy create -name read-app -rules 'key_prefix "app/" { policy = "read" }'
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        // "require" is Consul's text.
        var name = Required(_name, $"Missing require '-name' flag\n{Help}");
        var policy = await _members.ApplyAsync(call, new() { Name = name }, cancellationToken);
        var created = await call
            .Api.Policies.CreateAsync(policy, cancellationToken)
            .OrFailAsync("Failed to create new policy");
        return _format.Show(created, PolicyText.Format);
    }
}
