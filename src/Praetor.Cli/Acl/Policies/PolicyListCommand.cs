using Praetor.Cli.Running;

namespace Praetor.Cli.Acl.Policies;

/// <summary>Lists policies: <c>acl policy list</c>.</summary>
internal sealed class PolicyListCommand : AclCommand
{
    private readonly FormatFlags _format;

    public PolicyListCommand() => _format = new(Flags);

    protected override string Usage => "praetor acl policy list [options]";

    protected override string Description =>
        """
            Lists policies.

                $ praetor acl policy list
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var policies = await call
            .Api.Policies.ListAsync(Reading, cancellationToken)
            .OrFailAsync("Failed to retrieve the policy list");
        return _format.ShowAll(policies, PolicyText.FormatListItem);
    }
}
