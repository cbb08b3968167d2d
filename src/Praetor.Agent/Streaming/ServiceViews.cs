using Microsoft.Extensions.Logging;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Streaming;

/// <summary>
/// Serves the blocking health queries of a client agent. A thousand clients that watch a service with the same token
/// cost the servers one subscription.
/// </summary>
/// <param name="link">Serves the queries that no subscription can.</param>
/// <param name="servers">
/// Returns the available servers, in the order in which they are called. A subscription at any other server is closed.
/// </param>
/// <param name="remote">Subscribes.</param>
/// <param name="settings">How long queries wait.</param>
/// <param name="random">Randomizes the timeouts and the retry delays.</param>
/// <param name="time">For the waits.</param>
/// <param name="logger">For the views.</param>
public sealed class ServiceViews(
    IServerLink link,
    Func<IReadOnlyList<ServerAddress>> servers,
    IRemoteSubscriptions remote,
    WaitSettings settings,
    Random random,
    TimeProvider time,
    ILogger<ServiceViews> logger
) : IDisposable
{
    /// <summary>
    /// The number of streams that a server allows on one connection. Queries for further services block at a server.
    /// </summary>
    private const int ViewsMax = 8000;

    /// <summary>
    /// About 30,000 instances of 2 KiB. A view that does not fit is dropped soon after its last query returns.
    /// </summary>
    private const long UnusedBytesMax = 64 * 1024 * 1024;

    private readonly ChildTasks _followers = new(logger);
    private readonly CancellationTokenSource _leaving = new();
    private readonly ByteBudget _unusedViews = new(Math.Min(UnusedBytesMax, MemoryShares.Ceilings.UnusedViews.Bytes));
    private readonly InstancePool _pool = new();
    private readonly Jitter _jitter = new(new Random(random.Next()));

    // Guards _views and random.
    private readonly Lock _gate = new();
    private readonly Dictionary<ViewKey, ServiceView> _views = [];

    /// <summary>
    /// Called every second with the server of each subscription. An error text moves the subscription to another server.
    /// </summary>
    public Func<ServerAddress, string?> CheckServer { get; init; } = static _ => null;

    /// <summary>Runs the views until the agent stops.</summary>
    public Task RunAsync(CancellationToken stopping) => _followers.RunAsync(stopping);

    /// <summary>Responds when the service's index exceeds the client's index, or at the timeout.</summary>
    public ValueTask<RpcResult<IndexedCheckServiceNodes>> WaitAsync(
        ServiceSpecificRequest request,
        CancellationToken cancellationToken
    ) =>
        !RecordFilter.TryRead<CheckServiceNode>(request.Filter, cancellationToken, out var filter, out var error)
            ? ValueTask.FromResult<RpcResult<IndexedCheckServiceNodes>>(RpcError.Invalid(error.Message))
        // A large parsed filter would stay in memory during the wait. A server keeps only its text.
        : filter.IsLarge ? link.CallAsync(HealthMethods.ServiceNodes, request, cancellationToken)
        : WaitAsync(request, filter, cancellationToken);

    /// <summary>Completes every blocking query with the current content before the agent stops.</summary>
    public void EndWaits() => _leaving.Cancel();

    public void Dispose() => _leaving.Dispose();

    private async ValueTask<RpcResult<IndexedCheckServiceNodes>> WaitAsync(
        ServiceSpecificRequest request,
        RecordFilter<CheckServiceNode> filter,
        CancellationToken cancellationToken
    )
    {
        if (Enter(ViewKey.FromRequest(request)) is not { } view)
        {
            return await link.CallAsync(HealthMethods.ServiceNodes, request, cancellationToken);
        }

        var began = time.GetTimestamp();
        IndexedCheckServiceNodes? reply;
        try
        {
            using var deadline = new CancellationTokenSource(ChooseWait(request), time);
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(
                deadline.Token,
                _leaving.Token,
                cancellationToken
            );
            // The cache counts the age of its reply from a failed query, and a query of a view never fails.
            reply = await view.ReadAsync(request.MinQueryIndex, mustBeCurrent: request.UseCache, ended.Token);
        }
        finally
        {
            view.Leave();
        }

        cancellationToken.ThrowIfCancellationRequested();
        if (reply is null)
        {
            var rest = settings.Limit(request.MaxQueryTime) - time.GetElapsedTime(began);
            // A wait time of zero would mean the default of five minutes.
            var remaining = request with
            {
                MaxQueryTime = GoDuration.From(TimeSpan.FromTicks(Math.Max(rest.Ticks, 1))),
            };
            return await link.CallAsync(HealthMethods.ServiceNodes, remaining, cancellationToken);
        }

        return await filter.ApplyAsync(reply.Nodes ?? []) is not { } matching
            ? RpcError.Invalid(RecordFilter.TooMuchWork)
            : reply with
            {
                Nodes = request.Select(matching),
                Backend = StreamedHealth.Streaming,
                ConsistencyLevel = request.ConsistencyLevel,
            };
    }

    private async Task RunAsync(ServiceView view, CancellationToken stopping)
    {
        try
        {
            await view.RunAsync(stopping);
        }
        finally
        {
            lock (_gate)
            {
                if (_views.GetValueOrDefault(view.Key) == view)
                {
                    _views.Remove(view.Key);
                }
            }

            view.Dispose();
        }
    }

    /// <summary>
    /// Finds or creates a view, and enters it. Returns null if there are too many views or the key is too long.
    /// </summary>
    internal ServiceView? Enter(ViewKey key)
    {
        lock (_gate)
        {
            if (_views.TryGetValue(key, out var view) && view.TryEnter())
            {
                return view;
            }

            if (_views.Count >= ViewsMax || key.Length > ViewKey.LengthMax)
            {
                return null;
            }

            view = new ServiceView(key, servers, remote, _unusedViews, _pool, time, _jitter, logger)
            {
                CheckServer = CheckServer,
            };
            view.TryEnter();
            _views[key] = view;
            _followers.Begin(stopping => RunAsync(view, stopping));
            return view;
        }
    }

    private TimeSpan ChooseWait(ServiceSpecificRequest request)
    {
        lock (_gate)
        {
            return WaitSettings.WithJitter(settings.Limit(request.MaxQueryTime), random.NextDouble());
        }
    }
}
