using System.Collections.Concurrent;
using System.Threading.Channels;
using Praetor.Model.Proxies;

namespace Praetor.Proxy.Reporting;

/// <summary>The labels that identify a <see cref="CallCount"/>.</summary>
/// <param name="Outcome">One of <see cref="CallOutcomes"/>.</param>
internal readonly record struct CallSeries(bool IsInbound, (string Service, string Subset) Other, string Outcome)
{
    /// <inheritdoc cref="CallCount.LinkedService"/>
    public string LinkedService { get; init; } = "";

    public int NamesLength => Other.Service.Length + Other.Subset.Length + LinkedService.Length;
}

/// <summary>
/// Counts the calls of one proxy for its agent. Any thread may count without a lock. Only one loop at a time may
/// report.
/// </summary>
internal sealed class CallCounts
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<CallSeries, Counter> _counters = [];
    private readonly Channel<bool> _wakes = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
    );

    // Cached, because ConcurrentDictionary.Count takes all of the dictionary's locks.
    private volatile bool _isFull;

    private int _open;

    // Set while the report loop waits without a timer. At other times, a request saves the cost of waking the loop.
    private volatile bool _isAsleep;

    /// <summary>Provides <see cref="ProxyTraffic.ListenError"/>. Call <see cref="Wake"/> after a change.</summary>
    public Func<string> ListenError { get; set; } = static () => "";

    /// <summary>Provides <see cref="ProxyTraffic.Certificate"/>. Call <see cref="Wake"/> after a change.</summary>
    public Func<GatewayCertificate?> Certificate { get; set; } = static () => null;

    public void Wake() => _wakes.Writer.TryWrite(true);

    /// <summary>Adds 1 or -1 to <see cref="ProxyTraffic.OpenInbound"/>.</summary>
    public void ChangeOpen(int change)
    {
        Interlocked.Add(ref _open, change);
        if (_isAsleep)
        {
            Wake();
        }
    }

    /// <summary>Counts a call. A call of a new series is ignored while the table is full.</summary>
    /// <param name="series">The labels of the call.</param>
    /// <param name="wait">How long the client of an HTTP request waited. It is null for a TCP connection.</param>
    /// <param name="error">Why the proxy has failed the call; empty if it has not.</param>
    /// <param name="isSlow">Whether the request counts for <see cref="CallCount.RecentSlowRequests"/>.</param>
    /// <param name="isRejected">Whether the request is left out of <see cref="CallCount.SuccessBuckets"/>.</param>
    public void Count(
        CallSeries series,
        TimeSpan? wait = null,
        string error = "",
        bool isSlow = false,
        bool isRejected = false
    )
    {
        if (!_counters.TryGetValue(series, out var counter))
        {
            if (_isFull || series.NamesLength > ProxyTraffic.NamesLengthMax)
            {
                return;
            }

            counter = _counters.GetOrAdd(series, static _ => new());
            _isFull = _counters.Count >= ProxyTraffic.CountsMax;
        }

        if (error.Length > 0)
        {
            counter.LastError = error;
        }

        if (wait is { } waited)
        {
            var bucket = CallCount.BucketSeconds.AsSpan().BinarySearch(waited.TotalSeconds);
            Interlocked.Increment(ref counter.Buckets[bucket >= 0 ? bucket : ~bucket]);
            Interlocked.Add(ref counter.RecentTicks, waited.Ticks);
            if (!isRejected)
            {
                Interlocked.Increment(ref counter.SuccessBuckets[LatencyScale.FindBucket(waited)]);
            }
        }

        if (isSlow)
        {
            Interlocked.Increment(ref counter.RecentSlow);
        }

        if (Interlocked.Increment(ref counter.Recent) == 1)
        {
            Wake();
        }
    }

    /// <summary>
    /// Sends the current totals. It then reports each interval that has calls or changes the number of open calls, and
    /// the first idle interval. An idle proxy has no timer.
    /// </summary>
    public async Task ReportAsync(Func<ProxyTraffic, Task> send, TimeProvider time, CancellationToken ended)
    {
        // The calls from before this stream have no known interval, and so no rate.
        var seconds = double.PositiveInfinity;
        (string Error, GatewayCertificate? Certificate, int Open)? sent = null;
        while (true)
        {
            var counts = Take(seconds, time.GetUtcNow());
            var began = time.GetTimestamp();
            var error = string.Concat(ListenError().Take(CallCount.ErrorLengthMax));
            var certificate = Certificate();
            var open = Volatile.Read(ref _open);
            if (counts.Count > 0 || (error, certificate, open) != sent)
            {
                await send(
                    new ProxyTraffic
                    {
                        Counts = counts,
                        ListenError = error,
                        Certificate = certificate,
                        CountsOpen = true,
                        OpenInbound = open,
                    }
                );
                sent = (error, certificate, open);
            }

            if (!counts.Exists(static it => it.Rate > 0) && !_wakes.Reader.TryRead(out _))
            {
                await SleepAsync(open, ended);
                began = time.GetTimestamp();
            }

            await Task.Delay(Interval, time, ended);
            seconds = time.GetElapsedTime(began).TotalSeconds;
        }
    }

    /// <summary>Waits for a change. The flag is set before the count is compared, so that no change is missed.</summary>
    private async Task SleepAsync(int reportedOpen, CancellationToken ended)
    {
        Interlocked.Exchange(ref _isAsleep, true);
        try
        {
            if (Volatile.Read(ref _open) == reportedOpen)
            {
                await _wakes.Reader.ReadAsync(ended);
            }
        }
        finally
        {
            _isAsleep = false;
        }
    }

    /// <summary>
    /// Completes an interval. It drops the least recently used series, to keep an eighth of the table free.
    /// </summary>
    private List<CallCount> Take(double seconds, DateTimeOffset now)
    {
        const int KeptMax = ProxyTraffic.CountsMax * 7 / 8;
        _wakes.Reader.TryRead(out _);
        var counts = _counters
            .Select(it => (Series: it.Key, Count: it.Value.Take(it.Key, seconds, now)))
            .OrderByDescending(static it => (it.Count.LastSeconds, it.Count.Total))
            .ToList();
        foreach (var (series, _) in counts.Skip(KeptMax))
        {
            _counters.TryRemove(series, out _);
        }

        _isFull = false;
        return [.. counts.Take(ProxyTraffic.CountsMax).Select(static it => it.Count)];
    }

    private sealed class Counter
    {
        // The time constant of the exponential decay of the recent requests.
        private const double RecentSeconds = 30;

        // These are fields because Interlocked needs them. A call that finishes during a report may add its duration to
        // the adjacent interval.
        public long Recent;
        public long RecentTicks;
        public long RecentSlow;
        public readonly long[] Buckets = new long[CallCount.BucketSeconds.Length];
        public readonly long[] SuccessBuckets = new long[LatencyScale.BucketCount];

        // Null if the proxy has failed no call in this interval.
        public string? LastError;

        private long? _sinceMilliseconds;
        private long _total;
        private long _totalMicroseconds;
        private long _lastSeconds;
        private string _error = "";
        private (double All, double Slow, DateTimeOffset At) _requests;

        public CallCount Take(CallSeries series, double seconds, DateTimeOffset now)
        {
            var recent = Interlocked.Exchange(ref Recent, 0);
            var duration = new TimeSpan(Interlocked.Exchange(ref RecentTicks, 0));
            (_total, _lastSeconds) = (_total + recent, recent > 0 ? now.ToUnixTimeSeconds() : _lastSeconds);
            _error = Interlocked.Exchange(ref LastError, null) ?? (recent > 0 ? "" : _error);
            _sinceMilliseconds ??= now.ToUnixTimeMilliseconds();
            var isTimed = series.Outcome == CallOutcomes.Passed && Buckets.Any(static it => it > 0);
            _totalMicroseconds += isTimed ? duration.Ticks / TimeSpan.TicksPerMicrosecond : 0;
            var isFailure =
                CallOutcomes.IsUnrouted(series.Outcome)
                || series.Outcome is CallOutcomes.Timeout or CallOutcomes.Abandoned;
            var kept = Math.Exp(-Math.Max(0, (now - _requests.At).TotalSeconds) / RecentSeconds);
            var slow = Interlocked.Exchange(ref RecentSlow, 0);

            // A request that hangs until its timeout is slower than any response.
            var mayBeSlow = isTimed || series.Outcome == CallOutcomes.Timeout;
            _requests = mayBeSlow ? ((kept * _requests.All) + recent, (kept * _requests.Slow) + slow, now) : default;
            return new CallCount
            {
                IsInbound = series.IsInbound,
                Service = series.Other.Service,
                Subset = series.Other.Subset,
                LinkedService = series.LinkedService,
                Outcome = isFailure ? CallOutcomes.Failed : series.Outcome,
                Failure = isFailure ? series.Outcome : "",
                LastError = _error[..Math.Min(_error.Length, CallCount.ErrorLengthMax)],
                SinceMilliseconds = _sinceMilliseconds.Value,
                Total = _total,
                Buckets = isTimed ? [.. Buckets] : null,
                SuccessBuckets = isTimed
                    ? SuccessBuckets[..(SuccessBuckets.AsSpan().LastIndexOfAnyExcept(0) + 1)]
                    : null,
                TotalMicroseconds = _totalMicroseconds,
                Rate = recent / seconds,
                Milliseconds = recent > 0 ? duration.TotalMilliseconds / recent : 0,
                RecentRequests = _requests.All,
                RecentSlowRequests = _requests.Slow,
                LastSeconds = _lastSeconds,
            };
        }
    }
}
