using System.Security.Cryptography;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Rpc;
using Praetor.Renderer.Running;
using Praetor.RestClient;
using Praetor.ServerCalls;

namespace Praetor.Renderer.Queries;

/// <summary>
/// Runs a <see cref="QueryFollower"/> for each live query, and sends new values to the render loop. Only the render
/// loop may call it.
/// </summary>
internal sealed class QueryTasks(Servers servers, Background background, ChannelWriter<RenderEvent> inbox, ILogger log)
{
    // An agent accepts 200 connections from one address by default. This leaves most of them to the commands and to
    // other programs.
    private const int FirstRequestsMax = 64;

    private readonly Dictionary<Query, (CancellationTokenSource Stopping, Progress Progress)> _running = [];
    private readonly AsyncSlots _firstRequests = new(FirstRequestsMax);

    /// <summary>Whether results include the raw bodies, which deduplication publishes.</summary>
    public bool KeepsBodies { get; init; }

    /// <summary>
    /// Set for <c>-once</c>. The first requests of blocking queries have a concurrency limit, and each query then waits
    /// for <see cref="Resume"/>. Only a query that still waits for its data, such as a missing key, keeps a connection.
    /// </summary>
    public bool FetchesOnce { get; init; }

    public void Start(Query query)
    {
        log.LogQueryStarts(query);
        var (stopping, progress) = _running[query] = (new CancellationTokenSource(), new Progress());
        background.Run(query.Name, token => FollowAsync(query, progress, token), stopping.Token);
    }

    /// <summary>Makes a running query follow changes despite <see cref="FetchesOnce"/>.</summary>
    public void Resume(Query query) => _running[query].Progress.Resumed.TrySetResult();

    public void Stop(Query query)
    {
        if (_running.Remove(query, out var task))
        {
            log.LogQueryStops(query);
            task.Stopping.Cancel();
            task.Stopping.Dispose();
        }
    }

    public void StopAll() => _running.Keys.ToList().ForEach(Stop);

    private async Task FollowAsync(Query query, Progress progress, CancellationToken stopping)
    {
        var (backoff, retriesMax) = ReadRetry(query.Server);
        var failures = 0;
        async ValueTask<RpcResult<ulong>> RequestAsync(ulong index, CancellationToken cancellationToken)
        {
            try
            {
                var nextIndex = await ReadAsync(query, index, progress, cancellationToken);
                failures = 0;
                return nextIndex;
            }
            catch (ApiException failure) when (failures < retriesMax)
            {
                failures++;
                log.LogQueryRetried(query, failure.Message, failures, GoDuration.From(backoff.After(failures)));
                return new RpcError(RpcErrorCode.Unknown, failure.Message);
            }
        }

        try
        {
            // There is no jitter, because the operator configures the pauses and the log announces them. A restarted
            // agent may have lower indexes.
            await new QueryFollower(backoff, jitter: null, servers.Time).RunAsync(RequestAsync, stopping);
        }
        catch (Exception last) when (last is ApiException or RendererException)
        {
            var ending = last is ApiException && retriesMax > 0 ? " (exceeded maximum retries)" : "";
            await inbox.WriteAsync(new RenderEvent.QueryFailed(query, $"{query}: {last.Message}{ending}"), stopping);
        }
    }

    private async Task<ulong> ReadAsync(
        Query query,
        ulong index,
        Progress progress,
        CancellationToken cancellationToken
    )
    {
        await Task.Delay(progress.Pause, servers.Time, cancellationToken);
        progress.Pause = TimeSpan.Zero;
        var reading = await (
            FetchesOnce && query is BlockingQuery
                ? ReadInTurnAsync(query, index, progress, cancellationToken)
                : query.ReadAsync(servers, index, cancellationToken)
        );
        if (reading.StreamFailure is { } reason)
        {
            // Read again at once, because the follower would pause after an unchanged index.
            log.LogStreamUnavailable(query, reason);
            reading = await query.ReadAsync(servers, reading.Index, cancellationToken);
        }

        if (reading.Filtering is { } filtering && filtering != progress.Filtering)
        {
            log.LogQueryFiltered(query, filtering);
        }

        progress.Filtering = reading.Filtering;
        if (
            reading.Body is { } body
            && SHA256.HashData(body) is var digest
            && !digest.AsSpan().SequenceEqual(progress.Digest)
        )
        {
            var value = query.Decode(body);
            progress.Digest = digest;
            if (value is not null || !query.NeedsValue)
            {
                progress.HasResponse = true;
                await inbox.WriteAsync(
                    new RenderEvent.Fetched(query, value, KeepsBodies && query.IsShared ? body : null),
                    cancellationToken
                );
            }
        }

        progress.Pause = reading.Pause;
        return query.NeedsValue && !progress.HasResponse && index > 0 && servers.Settings.Truth("err_on_failed_lookup")
            ? throw new RendererException("lookup error")
            : reading.Index;
    }

    private async Task<Reading> ReadInTurnAsync(
        Query query,
        ulong index,
        Progress progress,
        CancellationToken cancellationToken
    )
    {
        if (progress.HasResponse)
        {
            await progress.Resumed.Task.WaitAsync(cancellationToken);
        }

        if (index > 0)
        {
            // A blocking request takes no slot, because it would hold up the other queries.
            return await query.ReadAsync(servers, index, cancellationToken);
        }

        await _firstRequests.AcquireAsync(cancellationToken);
        try
        {
            return await query.ReadAsync(servers, index, cancellationToken);
        }
        finally
        {
            _firstRequests.Release();
        }
    }

    private (Backoff Backoff, long RetriesMax) ReadRetry(ServerKind server)
    {
        var (values, block) = (servers.Settings, $"{server.ToString().ToLowerInvariant()}.retry");
        if (server == ServerKind.None || !values.Truth($"{block}.enabled"))
        {
            return (new Backoff(TimeSpan.Zero, TimeSpan.Zero), 0);
        }

        var (longest, attempts) = (values.Duration($"{block}.max_backoff"), values.Get<long>($"{block}.attempts"));
        return (
            new Backoff(values.Duration($"{block}.backoff"), longest > TimeSpan.Zero ? longest : TimeSpan.FromDays(1)),
            attempts > 0 ? attempts : long.MaxValue
        );
    }

    /// <summary>What a query's task remembers between its requests.</summary>
    private sealed class Progress
    {
        /// <summary>The hash of the last body. An unchanged body triggers no pass.</summary>
        public byte[] Digest { get; set; } = [];

        public TimeSpan Pause { get; set; }

        public bool HasResponse { get; set; }

        /// <summary>The last warning about ACL filtering. The warning is logged only when it changes.</summary>
        public string? Filtering { get; set; }

        /// <summary>The only member that the render loop uses.</summary>
        public TaskCompletionSource Resumed { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
