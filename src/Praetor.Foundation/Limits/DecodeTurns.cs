using System.Net;
using System.Threading.Tasks.Sources;

namespace Praetor.Foundation.Limits;

/// <summary>
/// Keeps the decoding of large requests to half of the processors. It comes before their rights are known, and a client that holds back the last
/// byte of many requests could otherwise fill the thread pool at a moment of its choice. From any thread of the pool.
/// A request claims its memory first, so the budgets also bound the work that can wait here.
/// </summary>
public static class DecodeTurns
{
    // The costliest request of this size takes less than a millisecond.
    private const int FreeBytes = 32 * 1024;

    // Static, because the processors belong to the process.
    private static readonly OwnerTurns Turns = new(OwnerTurns.HalfOfProcessors, OwnerTurns.HalfOfProcessors);

    /// <summary>Hands a request over in a turn, which lasts until the method that awaits it next waits. That method should be the one that decodes.</summary>
    /// <param name="arrival">The request, and about its <see cref="DecodedSize"/>. A small one needs no turn.</param>
    /// <param name="client">The client's address; null on a unix socket.</param>
    /// <exception cref="OperationCanceledException">The client has disconnected.</exception>
    public static ValueTask<T> AfterAsync<T>(
        ValueTask<(T Request, long Bytes)> arrival,
        IPAddress? client,
        CancellationToken cancellationToken
    )
    {
        if (!arrival.IsCompletedSuccessfully)
        {
            return new(new Handover<T>(arrival, client, cancellationToken), token: 0);
        }

        var arrived = arrival.Result;
        return arrived.Bytes <= FreeBytes
            ? new(arrived.Request)
            : new(new Handover<T>(new(arrived), client, cancellationToken), token: 0);
    }

    /// <summary>Begins only when it is awaited. A task could complete before that, and its caller would then go on outside of the turn.</summary>
    private sealed class Handover<T>(
        ValueTask<(T Request, long Bytes)> arrival,
        IPAddress? client,
        CancellationToken cancellationToken
    ) : IValueTaskSource<T>
    {
        // Runs the continuation on the thread that sets the result.
        private ManualResetValueTaskSourceCore<T> _source;

        public T GetResult(short token) => _source.GetResult(token);

        public ValueTaskSourceStatus GetStatus(short token) => _source.GetStatus(token);

        public void OnCompleted(
            Action<object?> continuation,
            object? state,
            short token,
            ValueTaskSourceOnCompletedFlags flags
        )
        {
            _source.OnCompleted(continuation, state, token, flags);

            // Its result and its exception go to the continuation.
            _ = RunAsync();
        }

        private async Task RunAsync()
        {
            var hasTurn = false;
            try
            {
                var (request, bytes) = await arrival;
                if (bytes > FreeBytes)
                {
                    await Turns.AcquireAsync(client, cancellationToken);
                    hasTurn = true;

                    // Behind the work that waits for a thread.
                    await Task.Yield();
                }

                _source.SetResult(request);
            }
            catch (Exception failure)
            {
                // The boundary of a task: the caller gets the exception.
                _source.SetException(failure);
            }
            finally
            {
                if (hasTurn)
                {
                    Turns.Release(client);
                }
            }
        }
    }
}
