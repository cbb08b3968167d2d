using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;
using Praetor.Proxy.Reporting;
using Praetor.RestClient;
using Praetor.ServerCalls;

namespace Praetor.Proxy.Sources;

/// <summary>A loop that keeps one response of the HTTP API up to date.</summary>
internal interface IApiWatch
{
    /// <param name="changed">Called after each response.</param>
    Task RunAsync(Action changed, Backoff retries, ProxyLog log, TimeProvider time, CancellationToken stopping);
}

/// <summary>
/// Repeats a blocking query. If the response has no index, as for a prepared query, the watch polls instead.
/// </summary>
/// <param name="subject">Names the watched data in the log.</param>
/// <param name="fetch">Throws <see cref="ApiException"/>.</param>
internal sealed class ApiWatch<T>(string subject, Func<ReadOptions, CancellationToken, Task<ReadResult<T>>> fetch)
    : IApiWatch
    where T : class
{
    private static readonly QueryRate Blocking = new(PerSecond: 10, BurstMax: 1);
    private static readonly QueryRate Polling = new(PerSecond: 0.2, BurstMax: 1);

    private volatile T? _value;

    /// <summary>The last response, or null before the first.</summary>
    public T? Value => _value;

    public async Task RunAsync(
        Action changed,
        Backoff retries,
        ProxyLog log,
        TimeProvider time,
        CancellationToken stopping
    )
    {
        var isPolled = false;
        var follower = new QueryFollower(retries, jitter: null, time) { Rate = () => isPolled ? Polling : Blocking };
        await follower.RunAsync(FetchAsync, stopping);

        async ValueTask<RpcResult<ulong>> FetchAsync(ulong index, CancellationToken ended)
        {
            try
            {
                (_value, index) = await fetch(new ReadOptions { WaitIndex = index }, ended);
                isPolled = index == 0;
                changed();
                return index;
            }
            catch (ApiException failure)
            {
                log.Failed(
                    "source",
                    $"cannot read {subject}, so the proxy keeps using the last known data: {failure.Message}"
                );
                return new RpcError(RpcErrorCode.Unknown, failure.Message);
            }
        }
    }
}
