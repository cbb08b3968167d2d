using System.Text;
using Praetor.Cli.Machines;
using Praetor.Processes.Children;
using Praetor.Processes.Self;

namespace Praetor.Machines;

/// <summary>
/// The systemd service that the packages install. Root changes its files through a child process that runs as the
/// service's user. That user must own the files, and root must not follow links in that user's directories.
/// </summary>
internal static class PackagedService
{
    /// <summary>Set in the environment of that child process. The command chooses the value.</summary>
    public const string ChildVariable = "PRAETOR_WRITES_FOR_SERVICE";

    // The name of both the systemd unit and the user.
    private const string Name = "consul";

    private static readonly string[] UnitRoots = ["/etc", "/lib", "/usr/lib"];

    /// <summary>Whether this process is root, and the directory belongs to the installed service.</summary>
    public static bool Owns(string configDirectory) =>
        Environment.IsPrivilegedProcess
        && Path.TrimEndingDirectorySeparator(configDirectory) == Invitations.ConfigDir
        && Directory.Exists("/run/systemd/system")
        && UnitRoots.Any(static root => File.Exists($"{root}/systemd/system/{Name}.service"));

    /// <summary>Runs this executable as the service's user, and returns the exit code.</summary>
    /// <param name="note">The value of <see cref="ChildVariable"/>.</param>
    /// <param name="input">The child's standard input; null to share that of this process.</param>
    public static Task<int> RunAsUserAsync(
        string[] arguments,
        string note,
        string? input,
        CancellationToken cancellationToken
    ) =>
        RunAsync(
            new(OwnProcess.BuildCommandLine(arguments))
            {
                User = Name,
                SharesInput = input is null,
                EditEnvironment = it => it[ChildVariable] = note,
            },
            input ?? "",
            cancellationToken
        );

    public static Task<int> SystemctlAsync(string[] words, CancellationToken cancellationToken) =>
        RunAsync(new(["systemctl", .. words, Name]) { SharesInput = true }, "", cancellationToken);

    private static async Task<int> RunAsync(ChildCommand command, string input, CancellationToken cancellationToken)
    {
        using var child = ChildProcess.Start(command);
        await child.RunAsync(Encoding.UTF8.GetBytes(input), cancellationToken);
        return child.ExitCode;
    }
}
