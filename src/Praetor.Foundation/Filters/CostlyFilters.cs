using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;

namespace Praetor.Foundation.Filters;

/// <summary>
/// Lets costly filters take turns, so that all of them together leave half of the processors, and of the threads, to other requests.
/// <see cref="FilterBudget"/> limits how long a turn lasts. From any thread.
/// </summary>
public static class CostlyFilters
{
    /// <summary>
    /// A filter is large above this many characters, or if its regular expressions are as much work to read. That is a hundred comparisons
    /// or steps for each record, and some tens of kilobytes.
    /// </summary>
    public const int CheapMax = 1024;

    // Static, because the processors belong to the process: a server and its agent share the turns.
    private static readonly OwnerTurns Turns = new(OwnerTurns.HalfOfProcessors, OwnerTurns.HalfOfProcessors);

    /// <summary>Waits for a turn, and does the work in it. The work must not wait for anything but the processor.</summary>
    /// <param name="service">
    /// Whose instances are filtered; empty for other records. Services take turns, and not tokens: a gateway asks with one token for the
    /// subsets of many services, whose owners choose both the filters and the texts that they search.
    /// </param>
    /// <exception cref="OperationCanceledException">The client has disconnected.</exception>
    public static async ValueTask<T> RunAsync<T>(
        string service,
        Func<ValueTask<T>> work,
        CancellationToken cancellationToken
    )
    {
        var owner = NameCase.Lower(service);
        await Turns.AcquireAsync(owner, cancellationToken);
        try
        {
            // Behind the requests that wait for a thread; and the port notices a disconnect only after the request has yielded.
            await Task.Yield();
            return await work();
        }
        finally
        {
            Turns.Release(owner);
        }
    }
}
