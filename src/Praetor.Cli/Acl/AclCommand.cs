using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Acl;

/// <summary>
/// The base of the <c>acl</c> subcommands. Each sends a few requests, which have their own error texts, and prints one
/// result.
/// </summary>
internal abstract class AclCommand()
    : ApiCommand(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
{
    protected sealed override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            context,
            "Error",
            async client =>
            {
                RejectIgnored(arguments);
                var output = await RunAsync(new AclCall(context, client.Acl, Reading), cancellationToken);
                context.Output.Write(output.Length == 0 ? "" : output + "\n");
                return ExitCode;
            }
        );

    /// <summary>The exit code after the output was printed.</summary>
    protected int ExitCode { get; set; } = ExitCodes.Success;

    protected virtual bool TakesArguments => false;

    /// <summary>Does the command's work, and returns the text to print.</summary>
    /// <exception cref="CommandException">A flag is wrong, or a request failed.</exception>
    protected abstract Task<string> RunAsync(AclCall call, CancellationToken cancellationToken);

    protected static string Required(GoFlag<string> flag, string error) =>
        flag.Value.Length > 0 ? flag.Value : throw new CommandException(error);

    protected string Required(GoFlag<string> flag) => Required(flag, $"Missing required '-{flag.Name}' flag\n{Help}");

    /// <summary>Returns the stored value if the flag is empty or was not given.</summary>
    protected static string ValueOr(GoFlag<string> flag, string stored) => flag.Value.Length > 0 ? flag.Value : stored;

    /// <summary>
    /// Rejects positional arguments. Flag parsing stops at the first one, so a later restriction such as
    /// <c>-expires-ttl</c> would be ignored.
    /// </summary>
    private void RejectIgnored(IReadOnlyList<string> arguments)
    {
        // A trailing "" or "-local true" is harmless, and scripts for Consul may contain them.
        var words = arguments.Where(static word => word.Length > 0).ToList();
        var isRedundant =
            words is ["true"] && Flags.Flags.Any(static flag => flag is GoFlag<bool> { IsSet: true, Value: true });
        if (!TakesArguments && words.Count > 0 && !isRedundant)
        {
            throw new CommandException(
                "Should have no non-flag arguments. Quote a value that has spaces, and write a boolean as -flag=false."
            );
        }
    }
}
