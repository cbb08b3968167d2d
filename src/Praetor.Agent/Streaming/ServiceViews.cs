using Microsoft.Extensions.Logging;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Links;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Streaming;

/// <summary>
/// Answers the waiting health queries of a client agent, so that a thousand clients which wait for a service cost the
/// servers one subscription.
/// </summary>
/// <param name="link">Answers what no subscription can.</param>
/// <param name="servers">
/// The servers that can be asked, in the order in which they are called. A subscription at any other is ended.
/// </param>
/// <param name="remote">Subscribes.</param>
/// <param name="settings">How long queries wait.</param>
/// <param name="random">Spreads the ends of waits, and retries.</param>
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
    /// As many streams as a server allows on a connection; queries for further services wait at a server.
    /// </summary>
    private const int ViewsMax = 8000;

    /// <summary>
    /// Some 30,000 instances of 2 KiB. A view that does not fit is dropped soon after its last client has its answer.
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

    /// <summary>Runs the views until stopping.</summary>
    public Task RunAsync(CancellationToken stopping) => _followers.RunAsync(stopping);

    /// <summary>Answers a query when the index is above the client's, or when its wait is over.</summary>
    public ValueTask<RpcResult<IndexedCheckServiceNodes>> WaitAsync(
        ServiceSpecificRequest request,
        CancellationToken cancellationToken
    ) =>
        !RecordFilter.TryRead<CheckServiceNode>(request.Filter, cancellationToken, out var filter, out var error)
            ? ValueTask.FromResult<RpcResult<IndexedCheckServiceNodes>>(RpcError.Invalid(error.Message))
        // It would be kept during the wait. A server keeps only its text.
        : filter.IsLarge ? link.CallAsync(HealthMethods.ServiceNodes, request, cancellationToken)
        : WaitAsync(request, filter, cancellationToken);

    /// <summary>Answers every query with what is there: the agent is about to stop.</summary>
    public void EndWaits() => _leaving.Cancel();

    public void Dispose() => _leaving.Dispose();

    private async ValueTask<RpcResult<IndexedCheckServiceNodes>> WaitAsync(
        ServiceSpecificRequest request,
        RecordFilter<CheckServiceNode> filter,
        CancellationToken cancellationToken
    )
    {
        if (Enter(ViewKey.Of(request)) is not { } view)
        {
            return await link.CallAsync(HealthMethods.ServiceNodes, request, cancellationToken);
        }

        var began = time.GetTimestamp();
        IndexedCheckServiceNodes? reply;
        try
        {
            using var deadline = new CancellationTokenSource(WaitOf(request), time);
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(
                deadline.Token,
                _leaving.Token,
                cancellationToken
            );
            reply = await view.ReadAsync(request.MinQueryIndex, ended.Token);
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

    /// <summary>The view that answers, entered; null if there are too many, or if the key is too long.</summary>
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

            view = new ServiceView(key, servers, remote, _unusedViews, _pool, time, _jitter, logger);
            view.TryEnter();
            _views[key] = view;
            _followers.Begin(stopping => RunAsync(view, stopping));
            return view;
        }
    }

    private TimeSpan WaitOf(ServiceSpecificRequest request)
    {
        lock (_gate)
        {
            return WaitSettings.WithJitter(settings.Limit(request.MaxQueryTime), random.NextDouble());
        }
    }
}
