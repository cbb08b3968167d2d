using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Praetor.Processes.Children;

/// <summary>
/// Keeps track of all processes of one job on Linux. When a shell exits, the kernel would give its programs to init, and
/// nothing would show that they still run. This process becomes their parent instead, as a subreaper (prctl(2)).
/// </summary>
/// <remarks>The process must start no other child until this object is disposed. Thread-safe.</remarks>
internal sealed partial class Orphans : IDisposable
{
    private const int SetChildSubreaper = 36;
    private const int WithoutWaiting = 1;

    // A shell that has replaced itself with this program can leave children, such as a logger. They are not the job's.
    private readonly List<int> _inherited = ProcessTable.ListChildren([Environment.ProcessId]);

    // Guards the list of children, because the kernel may omit a child from it while another child is reaped.
    private readonly Lock _gate = new();
    private PosixSignalRegistration? _exits;
    private Process? _child;
    private int _childId;

    private Orphans() { }

    /// <summary>
    /// Call this before the job starts. Returns null if the system has no subreapers or no <c>/proc</c>, or if this code
    /// runs inside another program, whose children it must not touch.
    /// </summary>
    public static Orphans? TryAdopt() =>
        ProcessTable.IsAvailable && Launcher.IsInstalled && Control(SetChildSubreaper, 1, 0, 0, 0) == 0 ? new() : null;

    /// <summary>Begins to reap the orphans that exit, which would otherwise pile up as zombies during a long job.</summary>
    /// <param name="child">The job's first process, which .NET reaps itself.</param>
    public void Watch(Process child)
    {
        _child = child;
        _childId = child.Id;
        if (OperatingSystem.IsLinux())
        {
            _exits = PosixSignalRegistration.Create(PosixSignal.SIGCHLD, _ => ListChildren());
        }
    }

    /// <summary>Lists the job's first process and the orphans. The list is empty only if the whole job has exited.</summary>
    public List<int> ListRoots()
    {
        // With the mount option hidepid, /proc can omit a first process that has changed its user.
        List<int> first = _child is { HasExited: false } ? [_childId] : [];
        return [.. first.Union(ListChildren())];
    }

    public void Dispose() => _exits?.Dispose();

    private List<int> ListChildren()
    {
        lock (_gate)
        {
            // Each thread has its own list of children. If the first process exits between the reads of two lists, its
            // orphans move to a list that has already been read.
            return ReapAndList() is [_, ..] roots ? roots : ReapAndList();
        }
    }

    private List<int> ReapAndList()
    {
        while (true)
        {
            // A process that has exited may have left new orphans since the list was read.
            var roots = ProcessTable.ListChildren([Environment.ProcessId]).Except(_inherited).ToList();
            if (roots.RemoveAll(it => it != _childId && WaitFor(it, 0, WithoutWaiting) == it) == 0)
            {
                return roots;
            }
        }
    }

    [LibraryImport("libc", EntryPoint = "prctl")]
    private static partial int Control(int option, nuint second, nuint third, nuint fourth, nuint fifth);

    [LibraryImport("libc", EntryPoint = "waitpid")]
    private static partial int WaitFor(int id, nint status, int options);
}
