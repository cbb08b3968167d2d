using Praetor.Cli.Running;

namespace Praetor.Cli.Login;

/// <summary>Deletes a token that a login created: <c>logout</c>.</summary>
internal sealed class LogoutCommand() : ApiCommand(HttpFlagKinds.Server)
{
    protected override string Usage => "praetor logout [options]";

    protected override string Description =>
        """
            Deletes the ACL token that this command runs with. The token must have been
            created by a login.

                $ praetor logout -token-file acl.token
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        arguments.Count > 0
            ? Task.FromResult(Fail(context, "Should have no non-flag arguments."))
            : RequestAsync(
                context,
                "Error destroying token",
                async client =>
                {
                    await client.Login.LogoutAsync(secret: null, cancellationToken);
                    return ExitCodes.Success;
                }
            );
}
