using Microsoft.Win32.SafeHandles;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Storage;

namespace Praetor.Cli.Hosts;

/// <summary>
/// The system files and services of the host on which a command runs. Paths are absolute, as users know them. Tests
/// give it another root directory and other programs.
/// </summary>
internal sealed record HostSystem
{
    private const UnixFileMode Public = FileModes.Private | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
    private const UnixFileMode Searchable =
        UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    /// <summary>The prefix for every path; empty for the real host.</summary>
    public string Root { get; init; } = "";

    public required bool IsPrivileged { get; init; }

    /// <summary>Runs a program to its end. A signal does not cancel it, so that no step is left half done.</summary>
    public required Func<IReadOnlyList<string>, Task<ProgramRun>> RunAsync { get; init; }

    public required Action<SafeFileHandle> SyncFile { get; init; }

    public required TimeProvider Clock { get; init; }

    public bool HasSystemd => Exists("/run/systemd/system");

    public static HostSystem From(CommandContext context) =>
        new()
        {
            IsPrivileged = Environment.IsPrivilegedProcess,
            RunAsync = command => ProgramRun.RunAsync(context, command, "", CancellationToken.None),
            SyncFile = context.SyncFile,
            Clock = context.Clock,
        };

    /// <param name="purpose">What needs root, such as <c>change the resolver</c>.</param>
    /// <exception cref="CommandException">The user is not root.</exception>
    public void RequireRoot(string purpose)
    {
        if (!IsPrivileged)
        {
            throw new CommandException($"Only root can {purpose}. Run this command as root.");
        }
    }

    public bool Exists(string path) => Path.Exists(Root + path);

    public bool IsLink(string path) => ReadLinkTarget(path) is not null;

    public string? ReadLinkTarget(string path) => new FileInfo(Root + path).LinkTarget;

    /// <summary>Null if the file does not exist.</summary>
    public string? Read(string path) => File.Exists(Root + path) ? HostFile.ReadSystemText(Root + path) : null;

    /// <summary>Writes a file that all users can read. A null text deletes the file.</summary>
    public void Write(string path, string? text)
    {
        if (text is not null)
        {
            Write(path, text, Public);
        }
        else if (Exists(path))
        {
            File.Delete(Root + path);
        }
    }

    /// <summary>Writes a file that only its owner can read.</summary>
    public void WriteSecret(string path, string text) => Write(path, text, FileModes.Private);

    /// <summary>Creates a directory that only its owner can enter, or restricts an existing one.</summary>
    public void CreatePrivateDirectory(string path)
    {
        CreatePublicDirectory(new DirectoryInfo(Root + path));
        var directory = Directory.CreateDirectory(Root + path);
        if (!OperatingSystem.IsWindows())
        {
            directory.UnixFileMode = FileModes.Private | UnixFileMode.UserExecute;
        }
    }

    /// <returns>The standard output.</returns>
    /// <exception cref="CommandException">systemctl has failed.</exception>
    public async Task<string> SystemctlAsync(params string[] arguments)
    {
        var run = await RunAsync(["systemctl", .. arguments]);
        return run.Fault is { } fault ? throw new CommandException(fault) : run.Output;
    }

    /// <summary>Tests a condition four times a second; false if it is still false after the timeout.</summary>
    public async Task<bool> WaitUntilAsync(
        Func<Task<bool>> condition,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var began = Clock.GetTimestamp();
        while (!await condition())
        {
            if (Clock.GetElapsedTime(began) >= timeout)
            {
                return false;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(250), Clock, cancellationToken);
        }

        return true;
    }

    private void Write(string path, string text, UnixFileMode mode)
    {
        CreatePublicDirectory(new FileInfo(Root + path).Directory);
        WholeFile.Write(Root + path, text, mode, SyncFile);
    }

    /// <summary>
    /// Creates a directory and its parents with mode 0755, if they are missing. Root's umask could make them unreadable
    /// for a resolver, or let any user replace the files that units read.
    /// </summary>
    private static void CreatePublicDirectory(DirectoryInfo? directory)
    {
        if (directory is { Exists: false } && !OperatingSystem.IsWindows())
        {
            CreatePublicDirectory(directory.Parent);
            Directory.CreateDirectory(directory.FullName, Public | Searchable).UnixFileMode = Public | Searchable;
        }
    }
}
