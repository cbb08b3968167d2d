using System.Net;
using Praetor.Foundation.Loops;

namespace Praetor.Foundation.Limits;

/// <summary>Turns for work whose caller is known only by its address. An address with many requests waits behind itself. From any thread.</summary>
/// <param name="count">How many turns there are at a time.</param>
/// <param name="perAddress">How many requests of one address may have a turn, or wait for one among those of other addresses.</param>
internal sealed class AddressTurns(int count, int perAddress)
{
    // Addresses share these by their hash, so that the memory is fixed.
    private readonly AsyncSlots[] _ofAddresses = [.. Enumerable.Range(0, 64).Select(_ => new AsyncSlots(perAddress))];
    private readonly AsyncSlots _turns = new(count);

    public static int HalfOfProcessors => Math.Max(1, Environment.ProcessorCount / 2);

    /// <exception cref="OperationCanceledException">The wait was cancelled; there is nothing to release.</exception>
    public async ValueTask AcquireAsync(IPAddress? client, CancellationToken cancellationToken)
    {
        await QueueOf(client).AcquireAsync(cancellationToken);
        try
        {
            await _turns.AcquireAsync(cancellationToken);
        }
        catch (OperationCanceledException)
        {
            QueueOf(client).Release();
            throw;
        }
    }

    public void Release(IPAddress? client)
    {
        _turns.Release();
        QueueOf(client).Release();
    }

    private AsyncSlots QueueOf(IPAddress? client) =>
        _ofAddresses[(uint)(client?.GetHashCode() ?? 0) % _ofAddresses.Length];
}
