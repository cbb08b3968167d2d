namespace Praetor.Renderer;

/// <summary>The exit codes of consul-template, beside 0 and the code of a supervised child.</summary>
internal enum ExitCode
{
    Interrupted = 12,
    BadFlags = 13,
    Failed = 14,
    BadConfiguration = 15,
}

/// <summary>
/// A failure that is reported to the operator by its message, and ends the process unless its template tolerates
/// errors.
/// </summary>
internal sealed class RendererException(string message, ExitCode code = ExitCode.Failed) : Exception(message)
{
    public ExitCode Code { get; } = code;
}
