using Praetor.Cli.Running;
using Praetor.Foundation.Storage;
using Praetor.Platform.Storage;

namespace Praetor.Commands;

/// <summary>
/// Lets the commands that set something up run one after another. The locks are on files, so the kernel releases them
/// when a command is killed.
/// </summary>
internal static class CommandLocks
{
    // A command holds a lock for up to about a minute, while it waits for a server or for a proxy.
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// See <see cref="CommandContext.LockHostAsync"/>. Each user has a separate lock, because every local user could
    /// hold a shared lock, and block root's commands.
    /// </summary>
    public static async Task<IDisposable?> LockHostAsync(CommandContext context, CancellationToken cancellationToken)
    {
        var directory =
            Environment.IsPrivilegedProcess && OperatingSystem.IsLinux()
                ? "/run"
                : Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        try
        {
            return directory.Length == 0
                ? null
                : await WaitAsync(context, new FileDisk(directory), ".praetor.lock", cancellationToken);
        }
        catch (StorageException)
        {
            // A container may have no writable directory. Its commands must still work, and rarely run in parallel.
            return null;
        }
    }

    /// <exception cref="StorageException">The file cannot be opened.</exception>
    /// <exception cref="CommandException">Another process has held the lock for too long.</exception>
    public static async Task<IDisposable> WaitAsync(
        CommandContext context,
        FileDisk disk,
        string path,
        CancellationToken cancellationToken
    )
    {
        var began = context.Clock.GetTimestamp();
        for (var attempt = 1; context.Clock.GetElapsedTime(began) < WaitMax; attempt++)
        {
            if (disk.TryLock(path) is { } held)
            {
                return held;
            }

            if (attempt == 1)
            {
                context.Error.WriteLine("Waiting for another Praetor command on this host.");
                context.Error.Flush();
            }

            await Task.Delay(Interval, context.Clock, cancellationToken);
        }

        throw new CommandException(
            $"Another Praetor command has locked {disk.Description}/{path} for ten minutes. Stop that command, and try again."
        );
    }
}
