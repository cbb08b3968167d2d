namespace Praetor.Machines;

/// <summary>
/// How <c>init</c> or <c>join</c> has ended. The values are also the exit codes of the child process that writes the
/// files for the systemd service, so they differ from the exit code of a failure.
/// </summary>
internal enum SetUpResult
{
    /// <summary>The files are ready, and the agent can start.</summary>
    Ready = 0,

    /// <summary>The host was set up already, and needs no repair.</summary>
    Unchanged = 75,

    /// <summary>A repair is needed and permitted, but the agent is running. Nothing was changed.</summary>
    MustStopAgent = 76,

    /// <summary>The running agent has loaded a new agent token, and needs no start.</summary>
    Reloaded = 77,
}
