using System.Diagnostics;
using System.Globalization;
using System.IO.Pipes;
using System.Runtime.InteropServices;

namespace Praetor.Processes.Children;

/// <summary>Signals and terminates a process together with its descendants.</summary>
internal static partial class ProcessTree
{
    private const int ForcedEnd = 9;
    private const int ResumeOnLinux = 18;
    private const int SuspendOnLinux = 19;

    // The timeout for suspending a whole tree. A process stops as soon as it is scheduled, unless it waits for a disk
    // or a network file system.
    private static readonly TimeSpan SuspendingMax = TimeSpan.FromSeconds(1);

    // Only a parent can wait for a process to exit, so other descendants are polled.
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>
    /// Sends a signal, and waits for its receivers to exit. A shell exits immediately, but its command may take longer
    /// or ignore the signal. On Linux, receivers that remain after the timeout are killed with their descendants.
    /// </summary>
    /// <returns>The processes that cannot be killed, because they belong to another user.</returns>
    public static async Task<List<int>> StopAsync(Process process, int signal, bool withDescendants, TimeSpan timeout)
    {
        var running = withDescendants ? SignalSuspended([process.Id], signal) : Signal([process.Id], signal);
        using var slow = new CancellationTokenSource(timeout);
        while ((running.Count > 0 || !process.HasExited) && !slow.IsCancellationRequested)
        {
            await Task.Delay(PollInterval, CancellationToken.None);
            running.RemoveAll(HasEnded);
        }

        return OperatingSystem.IsLinux() ? KillTrees(running) : [];
    }

    /// <summary>
    /// Sends a signal to all processes of a job, and waits until the job has no process left. That includes processes
    /// that start after the signal. After the timeout, they are killed.
    /// </summary>
    /// <param name="denied">Called once if a process cannot be killed, because it belongs to another user.</param>
    public static async Task StopAsync(Orphans job, int signal, TimeSpan timeout, Action denied)
    {
        SignalSuspended(job.ListRoots(), signal);
        using var slow = new CancellationTokenSource(timeout);
        var isReported = false;
        while (job.ListRoots() is [_, ..] roots)
        {
            if (slow.IsCancellationRequested && KillTrees(roots).Count > 0 && !isReported)
            {
                isReported = true;
                denied();
            }

            await Task.Delay(PollInterval, CancellationToken.None);
        }
    }

    /// <summary>Returns the processes that cannot be killed.</summary>
    private static List<int> KillTrees(List<int> roots) =>
        ListTrees(roots).FindAll(static id => Kill(id, ForcedEnd) != 0 && !HasEnded(id));

    /// <summary>Waits until these processes have exited.</summary>
    public static async Task WaitAsync(List<int> ids)
    {
        while (!ids.TrueForAll(HasEnded))
        {
            await Task.Delay(PollInterval, CancellationToken.None);
        }
    }

    /// <summary>
    /// On Linux, kills each process whose standard output or standard error is this pipe. That finds the orphans that
    /// have also left their process group, as <c>timeout</c> and <c>setsid</c> do.
    /// </summary>
    public static void KillWriters(Stream output)
    {
        if (
            !OperatingSystem.IsLinux()
            || output is not PipeStream pipe
            || ReadTarget("/proc/self", pipe.SafePipeHandle.DangerousGetHandle()) is not { } name
        )
        {
            return;
        }

        foreach (var directory in KernelFile.Entries("/proc"))
        {
            if (
                int.TryParse(Path.GetFileName(directory), CultureInfo.InvariantCulture, out var id)
                && id != Environment.ProcessId
                && (ReadTarget(directory, 1) == name || ReadTarget(directory, 2) == name)
            )
            {
                _ = Kill(id, ForcedEnd);
            }
        }

        // Both ends of a pipe are "pipe:[INODE]". The target is null if the process is gone or another user's.
        static string? ReadTarget(string process, nint descriptor) =>
            new FileInfo($"{process}/fd/{descriptor}").LinkTarget;
    }

    /// <summary>Kills the group that a process has founded, which also has the processes that it has orphaned.</summary>
    public static void KillGroup(Process founder)
    {
        // The kernel reuses the founder's ID only after the group has become empty.
        if (!OperatingSystem.IsWindows() && !(founder.HasExited && Kill(founder.Id, 0) == 0))
        {
            _ = Kill(-founder.Id, ForcedEnd);
        }
    }

    /// <summary>
    /// Sends a signal, by its number, to a process that has not been waited for. Does nothing on Windows.
    /// </summary>
    public static void Signal(int id, int signal, bool withDescendants) =>
        Signal(withDescendants ? ListTrees([id]) : [id], signal);

    /// <summary>
    /// Signals trees while they are suspended, and returns their processes. A running shell could start a command after its
    /// children were listed, and that command would get no signal. A process group would need none of this, but would
    /// cut the child off from the terminal.
    /// </summary>
    public static List<int> SignalSuspended(List<int> roots, int signal)
    {
        if (!ProcessTable.IsAvailable)
        {
            return Signal(roots, signal);
        }

        List<int> tree = [];
        var began = Stopwatch.GetTimestamp();
        for (var generation = roots; generation.Count > 0; generation = ProcessTable.ListChildren(generation))
        {
            foreach (var id in generation.FindAll(static it => Kill(it, SuspendOnLinux) == 0))
            {
                // A fork that has begun is completed first.
                SpinWait.SpinUntil(() =>
                    ProcessTable.ReadState(id) is 'T' or 't' or 'Z' || Stopwatch.GetElapsedTime(began) > SuspendingMax
                );
            }

            tree.AddRange(generation);
        }

        Signal(tree, signal);
        // Children first, so that no parent finds its child suspended.
        Signal([.. Enumerable.Reverse(tree)], ResumeOnLinux);
        return tree;
    }

    private static List<int> Signal(List<int> ids, int signal)
    {
        if (!OperatingSystem.IsWindows())
        {
            ids.ForEach(id => _ = Kill(id, signal));
        }

        return ids;
    }

    // Call this before sending a signal, because the children of a process are reparented when it exits.
    private static List<int> ListTrees(List<int> roots) =>
        roots.Count == 0 ? [] : [.. roots, .. ListTrees(ProcessTable.ListChildren(roots))];

    private static bool HasEnded(int id) => ProcessTable.ReadState(id) == 'Z';

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int Kill(int id, int signal);
}
