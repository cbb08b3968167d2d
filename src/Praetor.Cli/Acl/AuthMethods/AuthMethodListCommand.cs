using Praetor.Cli.Running;

namespace Praetor.Cli.Acl.AuthMethods;

/// <summary>Lists auth methods: <c>acl auth-method list</c>.</summary>
internal sealed class AuthMethodListCommand : AclCommand
{
    private readonly FormatFlags _format;

    public AuthMethodListCommand() => _format = new(Flags);

    protected override string Usage => "praetor acl auth-method list [options]";

    protected override string Description =>
        """
            Lists auth methods.

                $ praetor acl auth-method list
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var methods = await call
            .Api.AuthMethods.ListAsync(Reading, cancellationToken)
            .OrFailAsync("Failed to retrieve the auth method list");
        return _format.ShowAll(methods, AuthMethodText.FormatListItem);
    }
}
