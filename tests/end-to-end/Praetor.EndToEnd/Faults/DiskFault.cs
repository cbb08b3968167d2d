using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Faults;

/// <summary>
/// A disk that is slow or fails: strace changes the system calls of a running process until this is disposed of.
/// </summary>
internal sealed class DiskFault : IAsyncDisposable
{
    private readonly Program _strace;

    private DiskFault(Program strace) => _strace = strace;

    public static async Task<DiskFault> BeginAsync(string[] wrapper, Program process, string calls, string fault)
    {
        IEnumerable<string> trace = ["-f", "-e", $"trace={calls}", "-e", $"inject={calls}:{fault}", "-o", "/dev/null"];
        var strace = Program.Start(wrapper[0], [.. wrapper[1..], "strace", .. trace, "-p", $"{process.Id}"]);
        await Eventually.HoldsAsync(
            "strace is attached",
            () => Task.FromResult(strace.Errors),
            static errors => errors.Contains("attached", StringComparison.Ordinal)
        );
        return new DiskFault(strace);
    }

    /// <summary>
    /// Detaches strace between two system calls. If the process was killed, strace ends by itself at about this moment.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        await _strace.TerminateAsync();
        await _strace.DisposeAsync();
    }
}
