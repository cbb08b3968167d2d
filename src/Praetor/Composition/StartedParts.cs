using Praetor.Foundation.Loops;

namespace Praetor.Composition;

/// <summary>
/// Owns the parts that an agent has started, and stops them in reverse order. It works in the same way after a start
/// that has failed halfway. Only one thread may use it at a time.
/// </summary>
/// <param name="background">Runs the loops of the parts.</param>
internal sealed class StartedParts(Background background) : IAsyncDisposable
{
    private readonly Stack<(object Value, Action EndWaits, Func<ValueTask> Drain)> _parts = new();
    private readonly CancellationTokenSource _stopping = new();

    /// <summary>The token for the loops of all parts.</summary>
    public CancellationToken Stopping => _stopping.Token;

    /// <summary>Takes ownership of a part, and returns the part. Add a part before its start, which can fail.</summary>
    /// <param name="part">If the part is disposable, it is disposed after all loops have exited.</param>
    /// <param name="endWaits">Makes the part's blocking queries and streams return immediately.</param>
    /// <param name="drain">Stops accepting requests, and waits for the requests that are in progress.</param>
    public T Add<T>(T part, Action<T>? endWaits = null, Func<T, ValueTask>? drain = null)
        where T : notnull
    {
        _parts.Push((part, () => endWaits?.Invoke(part), () => drain?.Invoke(part) ?? ValueTask.CompletedTask));
        return part;
    }

    /// <summary>Finishes the requests that are in progress, and then stops the loops that they needed.</summary>
    public async ValueTask StopAsync()
    {
        if (_stopping.IsCancellationRequested)
        {
            return;
        }

        // A listener's requests can wait in any earlier part, so all waits end before the first listener drains.
        foreach (var part in _parts)
        {
            part.EndWaits();
        }

        foreach (var part in _parts)
        {
            await part.Drain();
        }

        _stopping.Cancel();
        await background.StoppedAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        while (_parts.TryPop(out var part))
        {
            if (part.Value is IAsyncDisposable asynchronous)
            {
                await asynchronous.DisposeAsync();
            }
            else
            {
                (part.Value as IDisposable)?.Dispose();
            }
        }

        _stopping.Dispose();
    }
}
