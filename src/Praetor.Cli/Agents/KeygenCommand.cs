using System.Security.Cryptography;
using Praetor.Cli.Running;

namespace Praetor.Cli.Agents;

/// <summary>Makes a key for encrypted gossip: <c>keygen</c>.</summary>
internal sealed class KeygenCommand : Command
{
    /// <summary>Selects AES-256, the largest key size that gossip supports.</summary>
    private const int KeyBytes = 32;

    protected override string Usage => "praetor keygen";

    protected override string Description =>
        """
            Prints a new random gossip encryption key. Use it as the value of the agent
            setting "encrypt".

                $ praetor keygen
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        context.Output.WriteLine(Convert.ToBase64String(RandomNumberGenerator.GetBytes(KeyBytes)));
        return Task.FromResult(ExitCodes.Success);
    }
}
