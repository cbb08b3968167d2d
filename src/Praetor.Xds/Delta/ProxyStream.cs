using System.Threading.Channels;
using Grpc.Core;
using Praetor.Foundation.Limits;
using Praetor.Model.Proxies;
using Praetor.Rpc.Calls;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Delta;

/// <summary>
/// The driver of one xDS stream. Each round it 1. takes a request, if there is one; 2. lets the
/// <see cref="ServedProxy"/> check the permissions and bring the resources up to date; 3. sends what the
/// <see cref="DeltaSession"/> says is due; 4. publishes the status.
/// </summary>
/// <param name="server">Provides the state that all streams share.</param>
/// <param name="secret">The secret of the stream's ACL token.</param>
internal sealed class ProxyStream(XdsServer server, string secret) : IDisposable
{
    // The memory limit for resource names before the proxy has identified itself. Envoy may send one request before it
    // sends its node ID.
    private const int UnnamedBytesMax = 32 * 1024;

    // The memory limit for resource names after the proxy has identified itself. The largest configuration needs about
    // a third of this limit.
    private const int NameBytesMax = 64 * 1024 * 1024;

    // A proxy usually has its configuration within milliseconds. A longer wait is logged.
    private static readonly TimeSpan QuietWaitMax = TimeSpan.FromSeconds(3);

    // How often a rejected secret is offered again. The proxy logs each rejection, and its port is closed meanwhile.
    private static readonly TimeSpan SecretRetryInterval = TimeSpan.FromSeconds(10);

    private readonly Channel<bool> _wakes = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
    );

    private readonly DeltaSession _session = new();
    private readonly StreamMemory _memory = new(QueueClient.Current);
    private readonly SendDeadline _deadline = new(server.Time);
    private readonly long _began = server.Time.GetTimestamp();
    private readonly CancellationToken _fault = server.ReadNextFault();
    private ServedProxy? _proxy;
    private ITimer? _timer;
    private ITimer? _secretTimer;
    private volatile bool _isSecretRetryDue;
    private long? _waitsSince;
    private IReadOnlyList<string> _logged = [];
    private bool _hasSent;
    private volatile ProxyStatus? _status;

    /// <summary>
    /// The entry for the list of proxies, or null until the proxy has identified itself. Thread-safe.
    /// </summary>
    public ProxyStatus? Status => _status;

    public bool IsAnonymous => secret.Length == 0;

    private TimeSpan Waited => _waitsSince is { } since ? server.Time.GetElapsedTime(since) : TimeSpan.Zero;

    /// <summary>Serves the stream until the proxy closes its side.</summary>
    /// <exception cref="RpcException">The stream ends with this status.</exception>
    public async Task RunAsync(
        IAsyncStreamReader<DeltaRequest> requests,
        IServerStreamWriter<DeltaResponse> responses,
        CancellationToken aborted
    )
    {
        if (!(await TokenLease.OpenAsync(server.Tokens, secret, Wake, aborted)).TryGet(out var token, out var error))
        {
            server.Log.Ended("", error.Text);
            throw StreamEnds.Unresolved(error);
        }

        using var held = token;
        using var faulty = _fault.Register(Wake);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(aborted);
        var next = ReadAsync(requests, ended.Token);
        server.Add(this);
        try
        {
            while (!next.IsCompleted || await next)
            {
                if (next.IsCompleted && await next)
                {
                    Receive(requests.Current, token);
                    next = ReadAsync(requests, ended.Token);
                }

                await ServeAsync(responses, aborted);
                await _wakes.Reader.ReadAsync(aborted);
            }
        }
        catch (RpcException end)
        {
            server.Log.Ended(_proxy?.Id ?? "", end.Status.Detail);
            throw;
        }
        finally
        {
            server.Remove(this);
            ended.Cancel();

            // Wait for the pending read, because it must not outlive the gRPC call. Its result is ignored.
            await ((Task)next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public void Dispose()
    {
        _timer?.Dispose();
        _secretTimer?.Dispose();
        _proxy?.Dispose();
        _deadline.Dispose();
        _memory.Dispose();
    }

    private void Wake() => _wakes.Writer.TryWrite(true);

    /// <summary>
    /// Reads one request at a time, because its bytes count against the port's budget until it is handled.
    /// </summary>
    private Task<bool> ReadAsync(IAsyncStreamReader<DeltaRequest> requests, CancellationToken ended)
    {
        var next = requests.MoveNext(ended);
        next.GetAwaiter().UnsafeOnCompleted(Wake);
        return next;
    }

    private void Receive(DeltaRequest request, TokenLease token)
    {
        if (request.TypeUrl.Length == 0)
        {
            throw StreamEnds.NoType;
        }

        if (_proxy is null && request.Node is { } node)
        {
            _proxy = new ServedProxy(server, node, token, Wake);
        }

        if (request.TypeUrl == ProxyTraffic.TypeUrl)
        {
            _proxy?.TakeTraffic(request.Node);
            return;
        }

        // A token that cannot serve any proxy gets no resources, so its subscriptions are not stored.
        if (ServedProxy.MayServeAny(token.Permissions))
        {
            _session.Receive(request);
        }

        if (_session.Bytes > (_proxy is null ? UnnamedBytesMax : NameBytesMax))
        {
            Rejections.Count(RejectionReason.SizeLimit);
            throw StreamEnds.TooManyNames;
        }
    }

    private async ValueTask ServeAsync(IServerStreamWriter<DeltaResponse> responses, CancellationToken aborted)
    {
        if (_proxy is not { } proxy)
        {
            return;
        }

        // A proxy of this node keeps its stream, because no other server can configure it.
        if (proxy.IsRemote && _fault.IsCancellationRequested)
        {
            throw StreamEnds.ServerFaulty;
        }

        _memory.Expect(server.LatestUpstreamCount);
        var offer = await proxy.UpdateAsync(Waited, aborted);
        if (offer is var (resources, isPartial))
        {
            var clusters = resources[ResourceType.Cluster];
            _memory.Resize(clusters.Values);
            server.LatestUpstreamCount = clusters.Count;
            _session.Offer(resources, isPartial);
            RetrySecrets();
            _session.OfferFallback(proxy.ReadFallback(_session.FallbackSource));
            if (_session.Next() is { } first)
            {
                // Publish before sending, because the send blocks while the proxy does not read.
                Publish(proxy, ProxyStatus.Updating, proxy.Notes);
                await SendAsync(proxy, first, responses, aborted);
                if (!_hasSent)
                {
                    _hasSent = true;
                    server.Metrics.Started(server.Time.GetElapsedTime(_began));
                }
            }
            else if (_hasSent && !_session.IsPending && !_session.Rejections.Any())
            {
                proxy.Acknowledged(resources);
            }
        }
        else
        {
            _session.Withdraw();
        }

        Report(proxy, proxy.IsWaiting);
    }

    /// <summary>Offers rejected secrets again if their time has come, and runs the timer only while there are any.</summary>
    private void RetrySecrets()
    {
        if (!_session.HasRejectedSecrets)
        {
            _secretTimer?.Dispose();
            _secretTimer = null;
        }
        else if (_secretTimer is null)
        {
            _isSecretRetryDue = false;
            _secretTimer = server.Time.CreateTimer(
                _ => RequestSecretRetry(),
                null,
                SecretRetryInterval,
                SecretRetryInterval
            );
        }
        else if (_isSecretRetryDue)
        {
            _isSecretRetryDue = false;
            _session.RetrySecrets();
        }
    }

    private void RequestSecretRetry()
    {
        _isSecretRetryDue = true;
        Wake();
    }

    private async ValueTask SendAsync(
        ServedProxy proxy,
        DeltaResponse first,
        IServerStreamWriter<DeltaResponse> responses,
        CancellationToken aborted
    )
    {
        try
        {
            for (var response = first; response is not null; response = _session.Next())
            {
                if (ReferenceEquals(response, first))
                {
                    await server.PaceAsync(aborted);
                }

                await proxy.CheckPermissionsAsync(aborted);
                response.ControlPlane = proxy.IsBuiltIn ? new() { Identifier = ProxyTraffic.ControlPlane } : null;

                // The send needs its own timeout. The gRPC port applies a timeout only to replies that count against
                // its memory budget, and xDS responses do not count.
                if (responses.WriteAsync(response, _deadline.Token) is { IsCompletedSuccessfully: false } write)
                {
                    await _deadline.WatchAsync(write, CallLimits.ComputeReadTimeout(response.CalculateSize()));
                }
            }
        }
        catch (OperationCanceledException) when (_deadline.Token.IsCancellationRequested)
        {
            aborted.ThrowIfCancellationRequested();
            throw StreamEnds.Stalled;
        }
    }

    private void Publish(ServedProxy proxy, string state, IReadOnlyList<string> notes)
    {
        notes = proxy.ListenError.Length > 0 ? [.. notes, proxy.ListenError] : notes;
        _status = proxy.Describe() with { State = state, Notes = notes, HasFrozenIntentions = IsFrozen(proxy) };
        server.StatusChanged();
    }

    /// <summary>The built-in proxy closes a listener that it rejects, so it keeps no old intentions.</summary>
    private bool IsFrozen(ServedProxy proxy) => _session.IsFrozen && !proxy.IsBuiltIn;

    private void Report(ServedProxy proxy, bool isWaiting)
    {
        List<string> rejections =
        [
            .. _session.Rejections.Select(static it => $"the proxy has rejected its {it.Type.Plural()}: {it.Reason}"),
        ];
        if (IsFrozen(proxy))
        {
            rejections.Add("the proxy accepts no public listener, so its intentions are frozen");
        }
        else if (_session.FallbackSource is not null && !proxy.IsBuiltIn)
        {
            rejections.Add("the proxy gets the last public listener that it accepted, with the current intentions");
        }

        var notes = rejections.Count > 0 ? [.. rejections, .. proxy.Notes] : proxy.Notes;
        Publish(proxy, DetermineState(isWaiting, isRejecting: rejections.Count > 0), notes);

        if (isWaiting != _waitsSince.HasValue)
        {
            _timer?.Dispose();
            _waitsSince = isWaiting ? server.Time.GetTimestamp() : null;

            // The timer repeats, because creating a missing token does not wake the stream.
            _timer = isWaiting ? server.Time.CreateTimer(_ => Wake(), null, QuietWaitMax * 1.1, QuietWaitMax) : null;
        }

        if ((!isWaiting || Waited >= QuietWaitMax) && notes != _logged)
        {
            foreach (var note in notes.Except(_logged, StringComparer.Ordinal))
            {
                server.Log.Note(proxy.Id, note, isWaiting);
            }

            _logged = notes;
        }
    }

    private string DetermineState(bool isWaiting, bool isRejecting)
    {
        if (isWaiting)
        {
            return ProxyStatus.Waiting;
        }

        if (isRejecting)
        {
            return ProxyStatus.Rejecting;
        }

        return _session.IsPending ? ProxyStatus.Updating : ProxyStatus.Current;
    }
}
