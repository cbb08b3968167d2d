using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Policies;

/// <summary>Changes a policy: <c>acl policy update</c>.</summary>
internal sealed class PolicyUpdateCommand : AclCommand
{
    private readonly IdOrNameFlags _which;
    private readonly PolicyFlags _members;
    private readonly GoFlag<bool> _noMerge;
    private readonly FormatFlags _format;

    public PolicyUpdateCommand()
    {
        _which = new(Flags);
        _members = new(Flags);
        _noMerge = Flags.AddBool("no-merge", false, "Clears every field that you do not set with a flag.");
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl policy update [options] -id ID|-name NAME";

    protected override string Description =>
        """
            Updates an ACL policy. Fields that you do not set with a flag keep their
            values. To rename the policy, select it with -id and pass the new name with
            -name.

                $ praetor acl policy update -name app -rules @app.hcl
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var id = await _which.PolicyIdAsync(call, cancellationToken);
        var kept = _noMerge.Value
            ? new AclPolicy { ID = id }
            : await call
                .Api.Policies.ReadAsync(id, new(), cancellationToken)
                .OrFailAsync($"Error reading policy {GoQuote.Quote(id)}");
        var named = kept with { Name = ValueOr(_which.Name, kept.Name) };
        var policy = await _members.ApplyAsync(call, named, cancellationToken);
        var updated = await call
            .Api.Policies.UpdateAsync(id, policy, cancellationToken)
            .OrFailAsync($"Error updating policy {GoQuote.Quote(id)}");
        return _format.Show(updated, PolicyText.Format);
    }
}
