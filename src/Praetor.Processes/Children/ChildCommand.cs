namespace Praetor.Processes.Children;

/// <summary>What <see cref="ChildProcess"/> runs, and what the child shares with this process.</summary>
/// <param name="Words">The program and its arguments. The list is not empty.</param>
public sealed record ChildCommand(IReadOnlyList<string> Words)
{
    /// <summary>The shell that every Unix host has.</summary>
    public const string PosixShell = "/bin/sh";

    /// <summary>Whether the child reads the standard input of this process. Otherwise it reads a pipe.</summary>
    public bool SharesInput { get; init; }

    public ChildOutput Output { get; init; }

    /// <summary>
    /// Whether the child gets its own process group on Unix. Its <c>kill 0</c> then spares this process. But Ctrl-C
    /// does not reach the child, and the child cannot read the terminal.
    /// </summary>
    public bool HasOwnGroup { get; init; }

    /// <summary>
    /// Whether, on Linux, <see cref="ChildProcess.StopAsync"/> also stops the descendants whose parents have exited. The
    /// process must not start another child meanwhile.
    /// </summary>
    public bool AdoptsOrphans { get; init; }

    /// <summary>Changes the variables that the child would inherit.</summary>
    public Action<IDictionary<string, string?>>? EditEnvironment { get; init; }

    /// <summary>
    /// The user who runs the child, or null for the current user. Another user starts in the root directory, because
    /// that user may have no access to the working directory.
    /// </summary>
    public string? User { get; init; }

    /// <summary>The arguments of cmd.exe, which does not understand the quoting of other Windows programs.</summary>
    internal string? VerbatimArguments { get; private init; }

    /// <summary>Creates the command that an operator has given.</summary>
    /// <param name="usesShell">Whether a shell runs the words, joined to one line.</param>
    /// <param name="shell">The shell on Unix. The default is <c>$SHELL</c>, as in Consul.</param>
    public static ChildCommand Create(IReadOnlyList<string> words, bool usesShell, string? shell = null)
    {
        if (!usesShell)
        {
            return new(words);
        }

        var line = string.Join(' ', words);
        // With /S, cmd.exe removes the outer quotes and leaves the line as it is.
        return OperatingSystem.IsWindows()
            ? new([Path.Combine(Environment.SystemDirectory, "cmd.exe")]) { VerbatimArguments = $"/S /C \"{line}\"" }
            : new([shell ?? ChooseShell(Environment.GetEnvironmentVariable("SHELL")), "-c", line]);
    }

    // systemd sets SHELL from the service's account, whose shell usually exists only to prevent logins.
    internal static string ChooseShell(string? variable) =>
        variable is null or "" or "/dev/null" || Path.GetFileName(variable) is "nologin" or "false" or "true"
            ? PosixShell
            : variable;
}

/// <summary>Where the standard output and the standard error of a child go.</summary>
public enum ChildOutput
{
    /// <summary>The child writes to the outputs of this process.</summary>
    Shared,

    /// <summary>Each output goes to its own pipe.</summary>
    Separate,

    /// <summary>Both go to the first pipe, which keeps their order. This needs a <see cref="Launcher"/>.</summary>
    Merged,
}
