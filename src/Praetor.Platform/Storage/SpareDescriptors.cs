using Microsoft.Win32.SafeHandles;

namespace Praetor.Platform.Storage;

/// <summary>
/// Reserves file descriptors for disk operations. If the process runs out, one spare is closed and the operation is
/// retried. Otherwise a burst of connections could keep the Raft log from opening its next segment, which would
/// terminate the process.
/// </summary>
internal sealed class SpareDescriptors
{
    // Twice what is needed for a new segment, the synced directory, the durable index and a snapshot's two files.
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
                // Retry. If another thread takes the freed descriptor first, the next spare is closed.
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
                // No descriptors are available. The next call tries again.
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
