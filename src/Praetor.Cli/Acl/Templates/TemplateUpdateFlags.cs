using Praetor.Cli.Acl.Grants;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Acl.Templates;

/// <summary>The flags that add to or replace the templated policies of a token or a role.</summary>
internal sealed class TemplateUpdateFlags
{
    private readonly TemplateFlags _append;
    private readonly TemplateFlags _replace;

    public TemplateUpdateFlags(GoFlagSet flags)
    {
        var variables = TemplateFlags.AddVariables(flags);
        _append = new(flags, ("append-templated-policy", "append-templated-policy-file"), variables);
        _replace = new(flags, ("replace-templated-policy", "replace-templated-policy-file"), variables);
    }

    public async Task<GrantSet> ApplyAsync(AclCall call, GrantSet grants, CancellationToken cancellationToken) =>
        (await _append.ReadAsync(call, cancellationToken), await _replace.ReadAsync(call, cancellationToken)) switch
        {
            (var appended, []) => grants.With(new() { Templated = appended }),
            ([], var replacing) => grants with { Templated = replacing },
            _ => throw new CommandException("Cannot combine -append-templated-policy with -replace-templated-policy"),
        };
}
