using Praetor.Cli.Running;
using Praetor.Foundation.Files;
using Praetor.Foundation.Storage;
using Praetor.Model.Recovery;

namespace Praetor.Cli.Snapshots;

/// <summary>Reads the recovery key from standard input, because every local user can read the arguments of a process.</summary>
public static class RecoveryKeyInput
{
    public const string OtherKey =
        "the backup needs another recovery key. Use the key that the cluster had when it took the backup";

    /// <exception cref="CommandException">The first line is not a recovery key.</exception>
    public static async Task<RecoveryKey> ReadAsync(CommandContext context, CancellationToken cancellationToken)
    {
        if (context.Error.IsTerminal)
        {
            context.Error.WriteLine("Reading the recovery key from standard input.");
            context.Error.Flush();
        }

        var line = await UserInput.ReadFirstLineAsync(context.Input, UserInput.StandardInput, cancellationToken);
        return RecoveryKey.Parse(line.Trim())
            ?? throw new CommandException(
                $"The first line of standard input must be a complete recovery key, which begins with {RecoveryKey.Prefix}"
            );
    }

    /// <summary>Returns the file key in the header of an encrypted backup.</summary>
    /// <exception cref="SnapshotArchiveException">The header is damaged, or is for another key.</exception>
    public static byte[] OpenHeader(this RecoveryKey key, byte[] header) =>
        AgeHeader.Open(header, key, out var fileKey) switch
        {
            AgeOutcome.Opened => fileKey,
            AgeOutcome.OtherKey => throw new SnapshotArchiveException(OtherKey),
            _ => throw new SnapshotArchiveException("the header of the encrypted file is damaged"),
        };
}
