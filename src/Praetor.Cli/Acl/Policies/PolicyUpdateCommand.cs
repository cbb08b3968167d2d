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
        _noMerge = Flags.AddBool("no-merge", false, "Clears everything that the flags do not give.");
        _format = new(Flags);
    }

    protected override string Usage => "consul acl policy update [options] -id ID|-name NAME";

    protected override string Description =>
        "Changes a policy. What the flags do not give is kept. With -id, -name renames it.";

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
        return _format.Show(updated, PolicyText.Of);
    }
}
