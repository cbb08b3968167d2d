using Microsoft.Win32.SafeHandles;

namespace Praetor.Platform.Storage;

/// <summary>
/// File descriptors held back for the disk. Where the process has no more, one of them is given up and the call is made
/// again:
/// a burst of connections must not keep the Raft log from opening its next segment, which would end the process.
/// </summary>
internal sealed class SpareDescriptors
{
    // A new segment, the folder that is synced, the durable index, a snapshot's two files; and as many again.
    private const int Count = 10;

    // EMFILE: the same number on Linux and macOS.
    private const int TooManyOpenFiles = 24;

    // Guards _held.
    private readonly Lock _gate = new();
    private readonly Stack<SafeFileHandle> _held = new(Count);

    public T Do<T>(Func<T> work)
    {
        Refill();
        while (true)
        {
            try
            {
                return work();
            }
            catch (IOException failure) when (failure.HResult == TooManyOpenFiles && TryGiveUpOne())
            {
                // Another thread may have used the descriptor that was closed: then the next spare one is closed.
            }
        }
    }

    private void Refill()
    {
        lock (_gate)
        {
            try
            {
                while (_held.Count < Count && !OperatingSystem.IsWindows())
                {
                    _held.Push(File.OpenHandle("/dev/null"));
                }
            }
            catch (IOException)
            {
                // There are none to be had: the next call tries again.
            }
        }
    }

    private bool TryGiveUpOne()
    {
        lock (_gate)
        {
            if (!_held.TryPop(out var spare))
            {
                return false;
            }

            spare.Dispose();
            return true;
        }
    }
}
