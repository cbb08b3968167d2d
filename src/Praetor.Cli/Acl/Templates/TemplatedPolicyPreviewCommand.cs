using Praetor.Cli.Acl.Policies;
using Praetor.Cli.Running;

namespace Praetor.Cli.Acl.Templates;

/// <summary>Shows the policy that a template generates: <c>acl templated-policy preview</c>.</summary>
internal sealed class TemplatedPolicyPreviewCommand : AclCommand
{
    private readonly TemplateFlags _templates;
    private readonly FormatFlags _format;

    public TemplatedPolicyPreviewCommand()
    {
        _templates = new(Flags, ("name", "file"), TemplateFlags.AddVariables(Flags));
        _format = new(Flags, metaHelp: null);
    }

    protected override string Usage => "praetor acl templated-policy preview [options] -name NAME|-file FILE";

    protected override string Description =>
        """
            Shows the ACL rules that a templated policy generates for the given variables.

                $ praetor acl templated-policy preview -name builtin/service -var name:web
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        const string Failure = "Failed to generate the templated policy preview";
        if (await _templates.ReadAsync(call, cancellationToken) is not [var templated])
        {
            throw new CommandException("Must specify exactly one templated policy with -name or -file");
        }

        var policy =
            await call.Api.PreviewAsync(templated, cancellationToken).OrFailAsync(Failure)
            ?? throw new CommandException($"{Failure}: the agent has no templates");
        return _format.Show(policy, PolicyText.Format);
    }
}
