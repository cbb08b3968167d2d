namespace Praetor.Processes.Self;

/// <summary>
/// A command cannot write its results, and must exit. This is no <see cref="IOException"/>, so that no command mistakes
/// it for a failed request and retries.
/// </summary>
public sealed class OutputException(IOException cause) : Exception(cause.Message, cause)
{
    /// <summary>Whether the reader of the pipe has exited (EPIPE).</summary>
    public bool IsBrokenPipe { get; } = cause.HResult == 32;
}
