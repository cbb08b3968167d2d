using Praetor.Client;
using Praetor.Foundation.Loops;
using Praetor.Proxy.Reporting;

namespace Praetor.Proxy.Sources;

/// <summary>A loop that keeps one answer of the HTTP API up to date.</summary>
internal interface IApiWatch
{
    /// <param name="changed">Called after each answer.</param>
    Task RunAsync(Action changed, Backoff retries, ProxyLog log, TimeProvider time, CancellationToken stopping);
}

/// <summary>Asks with blocking queries. An answer without an index, as that of a prepared query, is asked for again after a time.</summary>
/// <param name="subject">Names the answer in the log.</param>
/// <param name="ask">Throws <see cref="ApiException"/>.</param>
internal sealed class ApiWatch<T>(string subject, Func<ReadOptions, CancellationToken, Task<ReadAnswer<T>>> ask)
    : IApiWatch
    where T : class
{
    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan PauseWithoutIndex = TimeSpan.FromSeconds(5);

    private volatile T? _value;

    /// <summary>The last answer; null before the first.</summary>
    public T? Value => _value;

    public async Task RunAsync(
        Action changed,
        Backoff retries,
        ProxyLog log,
        TimeProvider time,
        CancellationToken stopping
    )
    {
        var (index, failures) = (0UL, 0);
        while (true)
        {
            try
            {
                (_value, index) = await ask(new ReadOptions { WaitIndex = index }, stopping);
                failures = 0;
                changed();
            }
            catch (ApiException failure)
            {
                // A restarted agent counts its indexes anew.
                (index, failures) = (0, failures + 1);
                log.Failed(
                    "source",
                    $"cannot read {subject}, and traffic goes on with what is known: {failure.Message}"
                );
            }

            await Task.Delay(
                failures > 0 ? retries.After(failures)
                    : index > 0 ? PauseMin
                    : PauseWithoutIndex,
                time,
                stopping
            );
        }
    }
}
