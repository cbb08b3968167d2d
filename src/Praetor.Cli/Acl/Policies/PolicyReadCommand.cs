using Praetor.Cli.Running;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Acl.Policies;

/// <summary>Shows a policy: <c>acl policy read</c>.</summary>
internal sealed class PolicyReadCommand : AclCommand
{
    private readonly IdOrNameFlags _which;
    private readonly FormatFlags _format;

    public PolicyReadCommand()
    {
        _which = new(Flags);
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl policy read [options] -id ID|-name NAME";

    protected override string Description =>
        """
            Shows an ACL policy with its rules.

                $ praetor acl policy read -name app
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var key = _which.IsByName ? _which.Name.Value : await _which.PolicyIdAsync(call, cancellationToken);
        var failure = $"Error reading policy {GoQuote.Quote(key)}";
        var policy = _which.IsByName
            ? await call.Api.Policies.FindByNameAsync(key, Reading, cancellationToken).OrFailAsync(failure)
            : await call.Api.Policies.ReadAsync(key, Reading, cancellationToken).OrFailAsync(failure);
        return _format.Show(policy ?? throw new CommandException($"Error policy not found: {key}"), PolicyText.Format);
    }
}
