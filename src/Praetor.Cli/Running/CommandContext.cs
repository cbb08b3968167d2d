using Microsoft.Win32.SafeHandles;
using Praetor.Cli.Output;
using Praetor.Foundation.Aws;
using Praetor.Foundation.Backups;
using Praetor.Processes.Self;

namespace Praetor.Cli.Running;

/// <summary>The inputs and outputs of a command, which tests replace.</summary>
public sealed class CommandContext
{
    /// <summary>Standard output, for results only.</summary>
    public required CommandOutput Output { get; init; }

    /// <summary>Standard error: everything else.</summary>
    public required CommandOutput Error { get; init; }

    public required Stream Input { get; init; }

    /// <summary>Whether a person can type a response. It is a function, because few commands need to know.</summary>
    public Func<bool> IsInputTerminal { get; init; } = static () => StandardStreams.IsInputTerminal;

    /// <summary>Gives an environment variable, or null.</summary>
    public required Func<string, string?> Environment { get; init; }

    /// <summary>The path of this program.</summary>
    public required string Program { get; init; }

    /// <summary>What the user calls this program, for help and advice: <c>praetor</c> or <c>consul</c>.</summary>
    public string Name { get; init; } = "consul";

    public required TimeProvider Clock { get; init; }

    /// <summary>
    /// Handles SIGINT and SIGTERM with an action instead of terminating the process, until the result is disposed.
    /// </summary>
    public required Func<Action, IDisposable> OnEndSignal { get; init; }

    /// <summary>
    /// Replaces this process with a command, and returns the exit code if it returns at all. The bytes are put into a
    /// file that other users cannot read. The function builds the command from that file's path.
    /// </summary>
    public required Func<Func<string, IReadOnlyList<string>>, byte[], int> HandOver { get; init; }

    /// <summary>
    /// Executes the go-sockaddr template in an address, if it has one; fails with a <see cref="FormatException"/>.
    /// </summary>
    public required Func<string, string> ExpandAddress { get; init; }

    /// <summary>
    /// Makes a file durable. Unlike <see cref="FileStream.Flush(bool)"/>, it throws an <see cref="IOException"/> if
    /// that fails.
    /// </summary>
    public required Action<SafeFileHandle> SyncFile { get; init; }

    /// <summary>Finds AWS credentials and signs a login with them; fails with an <see cref="IOException"/>.</summary>
    public required Func<AwsLoginOptions, CancellationToken, Task<string>> CreateAwsBearerToken { get; init; }

    /// <summary>Opens the backup store for a directory or a bucket.</summary>
    public required Func<BackupPlace, IBackupStore> CreateBackupStore { get; init; }

    /// <summary>
    /// Waits until no other repeatable command of this user runs on this host, and excludes those commands until the
    /// result is disposed.
    /// </summary>
    public Func<CommandContext, CancellationToken, Task<IDisposable?>> LockHostAsync { get; init; } =
        static (_, _) => Task.FromResult<IDisposable?>(null);

    /// <summary>Whether an agent accepts this key at the top level of a configuration file.</summary>
    public Func<string, bool> IsAgentKey { get; init; } = static _ => false;

    /// <summary>Replaces the network in tests; otherwise null.</summary>
    public HttpMessageHandler? Network { get; init; }

    /// <summary>Whether a person reads the errors. Advice needs no escape sequence, so any terminal is enough.</summary>
    internal bool ShowsAdvice => Error.IsTerminal || Error.EscapesControls;

    /// <summary>A help text with <see cref="Name"/> in its usage and examples.</summary>
    public string Named(string help) =>
        help.Replace("Usage: praetor ", $"Usage: {Name} ", StringComparison.Ordinal)
            .Replace("$ praetor ", $"$ {Name} ", StringComparison.Ordinal);

    /// <summary>
    /// Prints advice that Consul does not print. It appears only on a terminal, because scripts compare the output.
    /// </summary>
    internal void Advise(string advice)
    {
        if (ShowsAdvice)
        {
            Error.WriteLine(advice);
        }
    }
}
