using Praetor.Foundation.Loops;

namespace Praetor.Server.Commands;

/// <summary>
/// Runs related writes one at a time on the leader, so that each write is validated against the state to which it is
/// applied. Thread-safe, but not reentrant.
/// </summary>
internal sealed class WriteLock
{
    private readonly AsyncSlots _slot = new(1);

    /// <summary>Runs a write after the earlier writes have finished.</summary>
    /// <param name="write">It must wait until its proposal is applied, even if the client disconnects.</param>
    /// <param name="cancellationToken">Cancels only the wait for earlier writes.</param>
    public async ValueTask<T> RunAsync<T>(Func<ValueTask<T>> write, CancellationToken cancellationToken)
    {
        await _slot.AcquireAsync(cancellationToken);
        try
        {
            return await write();
        }
        finally
        {
            _slot.Release();
        }
    }
}
