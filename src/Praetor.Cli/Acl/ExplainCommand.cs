using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl;

/// <summary>Says why a token may or may not do something: <c>acl explain</c>.</summary>
internal sealed class ExplainCommand : AclCommand
{
    private const int Denied = 2;

    private readonly GoFlag<string> _resource;
    private readonly GoFlag<string> _access;
    private readonly GoFlag<string> _accessorId;
    private readonly FormatFlags _format;

    public ExplainCommand()
    {
        _resource = Flags.AddString(
            "resource",
            "",
            "The resource to check, such as key:app/config, service:web or operator."
        );
        _access = Flags.AddString("access", "read", "The access level to check: read, list or write.");
        _accessorId = Flags.AddString(
            "accessor-id",
            "",
            "The accessor ID of the token to explain, or a unique prefix of that ID. Requires acl:read. The "
                + "default is the token of the request."
        );
        _format = new(Flags, metaHelp: null);
    }

    protected override string Usage => "praetor acl explain [options] -resource RESOURCE[:NAME]";

    protected override string Description =>
        """
            Explains why an ACL token has or lacks a permission. Lists the matching rules,
            and the policies and roles that they come from.

            The exit code is 0 if access is allowed, 2 if it is denied, and 1 after an
            error.

                $ praetor acl explain -resource key:app/config -access write
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var parts = Required(_resource).Split(':', 2);
        var accessor = _accessorId.IsSet
            ? await call.TokenIdAsync(_accessorId.Value, cancellationToken).OrFailAsync("Error determining token ID")
            : "";
        var requested = (parts[0], parts.ElementAtOrDefault(1) ?? "", _access.Value);
        var explanation = await call
            .Api.ExplainAsync(accessor, requested, Reading, cancellationToken)
            .OrFailAsync("Error explaining the permission");
        ExitCode = explanation.Allow ? ExitCodes.Success : Denied;
        return _format.Show(explanation, static (value, _) => FormatExplanation(value));
    }

    private static string FormatExplanation(AclExplanation explanation) =>
        new TextBlock()
            .Add("AccessorID", explanation.AccessorID)
            .Add("Decision", explanation.Allow ? "allow" : "deny")
            .Add("Reason", explanation.Reason)
            .AddSection("Matching Rules", (explanation.Rules ?? []).Select(FormatExplanation))
            .ToString();

    private static string FormatExplanation(AclExplainedRule rule) =>
        $"{rule.Rule}: {rule.Level}, from {rule.Source} {GoQuote.Quote(rule.SourceName)}"
        + (rule.RoleName.Length == 0 ? "" : $" of role {GoQuote.Quote(rule.RoleName)}")
        + (rule.Decides ? " (decides)" : "");
}
