using Praetor.Cli.Running;
using Praetor.Foundation.Limits;
using Praetor.Processes.Self;

namespace Praetor.Overload;

/// <summary>
/// Exits a process that stays out of memory, so that its supervisor restarts it. Requests and connections catch their
/// own failed allocations, so such a process would otherwise keep running and serve no client.
/// </summary>
internal sealed class OutOfMemoryWatch
{
    /// <summary>Half a minute is enough for the memory pressure and for the timeouts of clients to free memory.</summary>
    internal const int StarvedChecksMax = 6;

    // Any request needs about this much. Each piece is small enough for the ordinary heap.
    private const int ProbePieceCount = 16;
    private const int ProbePieceBytes = 64 * 1024;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private volatile bool _hasFailed;
    private int _starvedCount;

    private static ReadOnlySpan<byte> Message =>
        "==> The process has been out of memory for 30 seconds, and exits so that it can be restarted. Give it more memory.\n"u8;

    /// <summary>Starts the watch for the rest of the process's life.</summary>
    /// <remarks>
    /// The watch has its own thread, because timers and the thread pool need memory. Windows has no such watch.
    /// </remarks>
    public static void Start()
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        var watch = new OutOfMemoryWatch();
        AppDomain.CurrentDomain.FirstChanceException += (_, thrown) => watch.Observe(thrown.Exception);
        new Thread(watch.Run) { IsBackground = true, Name = "out of memory" }.Start();
    }

    internal void Observe(Exception thrown)
    {
        if (thrown is OutOfMemoryException)
        {
            _hasFailed = true;
        }
    }

    private void Run()
    {
        // Everything that this thread needs must exist before the memory runs out.
        Func<bool> isHeapFull = IsHeapFull;
        Func<bool> canAllocate = CanAllocate;
        using var errors = StandardStreams.OpenDiagnostics();
        errors.Write([]);
        using var never = new ManualResetEvent(initialState: false);
        while (!MustExit(isHeapFull, canAllocate))
        {
            never.WaitOne(Interval);
        }

        // The log and a normal shutdown need memory. All acknowledged writes are already on disk.
        errors.Write(Message);
        OwnProcess.ExitAtOnce(ExitCodes.Failure);
    }

    /// <summary>
    /// Performs one check. A failed allocation alone proves nothing, because one request may have asked for too much.
    /// </summary>
    internal bool MustExit(Func<bool> isHeapFull, Func<bool> canAllocate)
    {
        var isStarved = isHeapFull() && (_hasFailed || !canAllocate());
        _hasFailed = false;
        _starvedCount = isStarved ? _starvedCount + 1 : 0;
        return _starvedCount > StarvedChecksMax;
    }

    /// <summary>After a failed allocation, a collection keeps garbage from making the heap look full.</summary>
    private bool IsHeapFull()
    {
        if (_hasFailed && LiveHeap.UsedShare >= MemoryPressure.DropCachesAt)
        {
            GC.Collect();
        }

        return LiveHeap.UsedShare >= MemoryPressure.DropCachesAt;
    }

    private static bool CanAllocate()
    {
        try
        {
            var pieces = new byte[ProbePieceCount][];
            for (var i = 0; i < pieces.Length; i++)
            {
                pieces[i] = GC.AllocateUninitializedArray<byte>(ProbePieceBytes);
            }

            GC.KeepAlive(pieces);
            return true;
        }
        catch (OutOfMemoryException)
        {
            return false;
        }
    }
}
