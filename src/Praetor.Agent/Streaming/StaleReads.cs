using Praetor.Acl.Tokens;
using Praetor.Agent.Servers;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;
using Praetor.ServerCalls;

namespace Praetor.Agent.Streaming;

/// <summary>
/// Serves frequent stale reads of a service's health, such as DNS queries, from its <see cref="ServiceView"/>.
/// Thread-safe.
/// </summary>
/// <remarks>
/// A silent subscription may be idle or dead. So a view responds only after a server has confirmed it: once a second,
/// one call for each token gets the versions of all its services. That call also checks the token, and tells how far
/// the server is behind its leader. While confirmations fail, the view keeps responding and reports its growing age.
/// Sending its reads to a server that is already too slow to confirm would keep that server overloaded.
/// </remarks>
/// <param name="inner">Handles all other calls, and the confirmations.</param>
/// <param name="views">Has the subscriptions.</param>
/// <param name="datacenter">The agent's datacenter. Reads for other datacenters are passed on.</param>
/// <param name="metrics">Records the age of each response.</param>
/// <param name="time">For the ages and the rounds.</param>
public sealed class StaleReads(
    IServerLink inner,
    ServiceViews views,
    string datacenter,
    SharingMetrics metrics,
    TimeProvider time
) : IServerLink
{
    // A service has a view while it gets this many reads within this many rounds. Fewer reads cost the servers less
    // than the confirmations would.
    private const int ReadsMin = 10;

    // Limits the services whose reads are counted. A slot becomes free when a rarely read service is dropped.
    private const int CountedMax = 4 * ServiceVersionsRequest.ServicesMax;

    // About 30,000 instances of 2 KiB. A view that no longer fits is released in the next round, and its reads go to
    // the servers.
    private const long BytesMax = 64 * 1024 * 1024;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    // After this time the next round tries again, perhaps at another server.
    private static readonly TimeSpan ConfirmationTimeout = 2 * Interval;

    // A server of Consul logs each call of a method that it lacks.
    private static readonly TimeSpan UnsupportedPause = TimeSpan.FromMinutes(10);

    private readonly WakeSignal _wake = new(time);

    // Guards the fields below, and the counts of the services.
    private readonly Lock _gate = new();
    private readonly Dictionary<ViewKey, Service> _services = [];
    private long _writtenAt = long.MinValue;

    /// <summary>
    /// How long a view may respond after a server has last checked its token. After that, its reads go to the servers.
    /// </summary>
    public TimeSpan TokenCheckAgeMax { get; init; } = TimeSpan.MaxValue;

    /// <summary>
    /// The limit for <see cref="TokenCheckAgeMax"/> that <c>acl.token_ttl</c> and <c>acl.down_policy</c> set.
    /// </summary>
    public static TimeSpan ComputeTokenCheckAgeMax(AclSettings acl)
    {
        if (!acl.Enabled || acl.ExtendsCache)
        {
            return TimeSpan.MaxValue;
        }

        return acl.TokenTtl > ConfirmationTimeout ? acl.TokenTtl : ConfirmationTimeout;
    }

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        if (method != (object)HealthMethods.ServiceNodes || request is not ServiceSpecificRequest read || !Serves(read))
        {
            return MayOutdateViews(method, request)
                ? WriteAsync(method, request, cancellationToken)
                : inner.CallAsync(method, request, cancellationToken);
        }

        var key = ViewKey.FromRequest(read);
        return TryReadView(key, read, out var isCounted) is TReply reply
                ? ValueTask.FromResult(RpcResult.Success(reply))
            : isCounted ? inner.CallAsync(method, request, cancellationToken)
            : CountAsync(key, inner.CallAsync(method, request, cancellationToken));
    }

    /// <summary>Subscribes to the frequently read services and confirms their views, until the agent stops.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await _wake.WaitAsync(TimeSpan.MaxValue, stopping);
            await Task.Delay(Interval, time, stopping);
            var followed = BeginRound();
            var errors = await Task.WhenAll(
                followed
                    .GroupBy(static it => it.Key.Token, StringComparer.Ordinal)
                    .Select(it => ConfirmAsync(it, stopping))
            );
            if (Array.Exists(errors, static it => it is { IsUnknownMethod: true }))
            {
                followed.ForEach(Drop);
                await Task.Delay(UnsupportedPause, time, stopping);
            }
        }
    }

    private bool Serves(ServiceSpecificRequest read) =>
        read
            is {
                AllowStale: true,
                RequireConsistent: false,
                MinQueryIndex: 0,
                Connect: false,
                PeerName: "",
                Filter: ""
            }
        && (read.Datacenter.Length == 0 || read.Datacenter == datacenter)
        && StreamedHealth.FitsView(read);

    private static bool MayOutdateViews<TRequest>(RpcMethod method, TRequest request) =>
        method.ChangesCatalog
        || method.MayChangeAcls
        || (
            request is TxnRequest { Ops: { } operations }
            && operations.Any(static it => it is not { Node: null, Service: null, Check: null })
        );

    /// <summary>
    /// Invalidates the earlier confirmations after a write. A client that registers a service and then looks it up must
    /// see its write, even if the subscription's event has not arrived yet.
    /// </summary>
    private async ValueTask<RpcResult<TReply>> WriteAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var result = await inner.CallAsync(method, request, cancellationToken);
        if (result.TryGet(out var reply, out _) && reply is not TxnResponse { Errors.Count: > 0 })
        {
            lock (_gate)
            {
                _writtenAt = time.GetTimestamp();
            }
        }

        return result;
    }

    private IndexedCheckServiceNodes? TryReadView(ViewKey key, ServiceSpecificRequest read, out bool isCounted)
    {
        Service? service;
        long writtenAt;
        lock (_gate)
        {
            isCounted = _services.TryGetValue(key, out service);
            if (service is null)
            {
                return null;
            }

            service.Reads++;
            writtenAt = _writtenAt;
        }

        if (
            service.View?.ReadConfirmed() is not var (instances, index, confirmation)
            || confirmation.RequestedAt <= writtenAt
        )
        {
            return null;
        }

        var elapsed = time.GetElapsedTime(confirmation.RequestedAt);
        var age = GoDuration.From(elapsed + confirmation.Reply.LastContact.ToTimeSpan());
        if (elapsed > TokenCheckAgeMax || (read.MaxStaleDuration > GoDuration.Zero && age > read.MaxStaleDuration))
        {
            return null;
        }

        metrics.ServedFromView(age.ToTimeSpan());
        return new IndexedCheckServiceNodes
        {
            Nodes = read.Select(instances),
            Index = index,
            LastContact = age,
            KnownLeader = confirmation.Reply.KnownLeader,
            ConsistencyLevel = read.ConsistencyLevel,
            Backend = StreamedHealth.Streaming,
        };
    }

    /// <summary>Starts counting a service's reads, unless the reply is empty or was filtered by ACLs.</summary>
    private async ValueTask<RpcResult<TReply>> CountAsync<TReply>(ViewKey key, ValueTask<RpcResult<TReply>> call)
    {
        var result = await call;
        if (
            result.Error is null
            && result.Value is IndexedCheckServiceNodes { Nodes.Count: > 0, ResultsFilteredByAcls: false } reply
        )
        {
            var service = new Service(key) { Bytes = reply.HeapBytes() };
            lock (_gate)
            {
                if (_services.Count < CountedMax && key.Length <= ViewKey.LengthMax)
                {
                    _services.TryAdd(key, service);
                }
            }

            _wake.Raise();
        }

        return result;
    }

    /// <summary>
    /// Drops the services that are seldom read, and returns as many of the frequent ones as the limits allow.
    /// </summary>
    private List<Service> BeginRound()
    {
        List<(Service Service, bool? IsFrequent)> counted;
        lock (_gate)
        {
            counted = [.. _services.Values.Select(static it => (it, it.CountRound()))];
        }

        var (followed, bytes) = (new List<Service>(), 0L);
        // Services with a view come first, so that they keep their slots.
        foreach (var (service, isFrequent) in counted.OrderBy(static it => it.Service.View is null))
        {
            service.Bytes = service.View?.Bytes is > 0 and var held ? held : service.Bytes;
            var sum = bytes + service.Bytes;
            if (isFrequent == true && followed.Count < ServiceVersionsRequest.ServicesMax && sum <= BytesMax)
            {
                followed.Add(service);
                bytes = sum;
            }
            else if (isFrequent == false)
            {
                Drop(service);
            }
            else
            {
                service.LeaveView();
            }
        }

        if (counted.Count > 0)
        {
            _wake.Raise();
        }

        return followed;
    }

    private async Task<RpcError?> ConfirmAsync(IGrouping<string, Service> ofToken, CancellationToken stopping)
    {
        var request = new ServiceVersionsRequest
        {
            Token = ofToken.Key,
            AllowStale = true,
            Services = [.. ofToken.Select(static it => it.Key.Service.Name)],
        };
        var requestedAt = time.GetTimestamp();
        var result = await CallDeadline.RunAsync(
            ended => inner.CallAsync(HealthMethods.ServiceVersions, request, ended),
            ConfirmationTimeout,
            time,
            stopping
        );
        // Keep the subscriptions while the servers are failing, because resubscribing would add load.
        if (!result.TryGet(out var reply, out var error) && error.Kind != RpcErrorKind.PermissionDenied)
        {
            return error;
        }

        var versions = (reply?.Services ?? []).ToLookup(static it => it.Name, StringComparer.Ordinal);
        foreach (var service in ofToken)
        {
            if (
                reply is null
                || versions[service.Key.Service.Name].FirstOrDefault() is not { } version
                || service.View is { IsOver: true }
            )
            {
                Drop(service);
                continue;
            }

            service.View ??= views.Enter(service.Key);
            service.View?.Confirm(version, new Confirmation(requestedAt, reply));
        }

        return error;
    }

    private void Drop(Service service)
    {
        lock (_gate)
        {
            _services.Remove(service.Key);
        }

        service.LeaveView();
    }

    private sealed class Service(ViewKey key)
    {
        private int _rounds;
        private bool? _isFrequent;

        public ViewKey Key => key;

        public long Reads { get; set; }

        /// <summary>Entered while the service is followed. Set by the loop only.</summary>
        public ServiceView? View { get; set; }

        /// <summary>The memory of the service's instances when they were last seen, in bytes.</summary>
        public long Bytes { get; set; }

        public void LeaveView()
        {
            View?.Leave(mayBeKept: false);
            View = null;
        }

        /// <summary>Whether it is read often; null while that is not known yet.</summary>
        public bool? CountRound()
        {
            if (Reads >= ReadsMin || ++_rounds >= ReadsMin)
            {
                (_isFrequent, Reads, _rounds) = (Reads >= ReadsMin, 0, 0);
            }

            return _isFrequent;
        }
    }
}
