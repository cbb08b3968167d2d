using Praetor.Foundation.Loops;

namespace Praetor.Foundation.Limits;

/// <summary>Turns for work that has an owner, such as the address of a client. An owner with many requests waits behind itself. From any thread.</summary>
/// <param name="count">How many turns there are at a time.</param>
/// <param name="perOwner">How many requests of one owner may have a turn, or wait for one among those of other owners.</param>
internal sealed class OwnerTurns(int count, int perOwner)
{
    // Owners share these by their hash, so that the memory is fixed.
    private readonly AsyncSlots[] _ofOwners = [.. Enumerable.Range(0, 64).Select(_ => new AsyncSlots(perOwner))];
    private readonly AsyncSlots _turns = new(count);

    public static int HalfOfProcessors => Math.Max(1, Environment.ProcessorCount / 2);

    /// <exception cref="OperationCanceledException">The wait was cancelled; there is nothing to release.</exception>
    public async ValueTask AcquireAsync(object? owner, CancellationToken cancellationToken)
    {
        await QueueOf(owner).AcquireAsync(cancellationToken);
        try
        {
            await _turns.AcquireAsync(cancellationToken);
        }
        catch (OperationCanceledException)
        {
            QueueOf(owner).Release();
            throw;
        }
    }

    public void Release(object? owner)
    {
        _turns.Release();
        QueueOf(owner).Release();
    }

    private AsyncSlots QueueOf(object? owner) => _ofOwners[(uint)(owner?.GetHashCode() ?? 0) % _ofOwners.Length];
}
