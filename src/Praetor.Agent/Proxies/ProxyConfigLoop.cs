using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Local;
using Praetor.Agent.Loops;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Proxies;

/// <summary>
/// Merges central config entries into the agent's proxies and gateways, and watches those entries. Anti-entropy writes
/// the result to the catalog, where servers and proxies read it.
/// </summary>
/// <param name="local">The agent's services.</param>
/// <param name="datacenter">The agent's datacenter.</param>
/// <param name="tokenOf">Returns the token for a service's queries to the servers.</param>
/// <param name="time">The clock for retries.</param>
/// <param name="jitter">Randomizes the retry delays.</param>
/// <param name="logger">For failures.</param>
internal sealed partial class ProxyConfigLoop(
    LocalState local,
    IServerLink link,
    string datacenter,
    Func<ServiceEntry, string> tokenOf,
    TimeProvider time,
    Jitter jitter,
    ILogger<ProxyConfigLoop> logger
)
{
    // As in Consul. The servers may be configured with a shorter maximum.
    private static readonly GoDuration WaitMax = GoDuration.FromSeconds(600);

    private readonly WakeSignal _wake = new(time);

    // Remembers the inputs of each merge, to avoid repeating it. A merge may create thousands of upstreams.
    private readonly ConditionalWeakTable<ConnectProxyConfig, MergeSources> _merged = [];

    // The queries that have had a response or an error since the last round.
    private readonly Lock _respondedLock = new();
    private HashSet<ProxyQuery> _responded = [];

    private bool _hasServerJoined;

    /// <summary>Null if the agent has no data directory.</summary>
    public SavedCentralConfigs? Saved { get; init; }

    /// <summary>Repeats the failed first queries at once, because proxies cannot start without them. Does not block.</summary>
    public void ServerJoined()
    {
        Volatile.Write(ref _hasServerJoined, true);
        _wake.Raise();
    }

    /// <summary>Updates the proxies until the agent stops.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var responses = new QueryWatches<ProxyQuery, ServiceConfigResponse>(
            FetchAsync,
            _wake.Raise,
            LogFailed,
            time,
            jitter
        )
        {
            Responded = AddResponded,
        };
        var proxies = new WatchUsers<ProxyQuery, ServiceConfigResponse>(responses);
        var onChanged = local.WakeForProxies(_wake);
        local.Changed += onChanged;
        try
        {
            for (ChangeTrail? seen = null; ; await _wake.WaitAsync(TimeSpan.MaxValue, stopping))
            {
                if (Interlocked.Exchange(ref _hasServerJoined, false))
                {
                    responses.RestartFailed(stopping);
                }

                var view = local.View;
                var ids =
                    view.ProxyChanges.ListSince(seen)
                    ?? new([.. view.ProxyIds, .. proxies.Ids, .. Saved?.Ids ?? []], StringComparer.Ordinal);
                seen = view.ProxyChanges;
                proxies.Update(
                    ids,
                    id => view.Service(id) is { RegisteredProxy: not null } entry ? BuildQuery(entry) : null,
                    stopping
                );
                ids.UnionWith(TakeResponded().SelectMany(proxies.ListUsers));
                foreach (var id in ids)
                {
                    UpdateProxy(id, proxies.FindKey(id), responses);
                }
            }
        }
        finally
        {
            local.Changed -= onChanged;
            await responses.StopAsync();
        }
    }

    /// <summary>
    /// Waits until the central configuration of every proxy is known. Without a leader, it returns at the timeout, and
    /// the proxies are registered later.
    /// </summary>
    /// <param name="max">How long to wait.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async ValueTask SettleAsync(TimeSpan max, CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        var view = local.View;
        while (view.AwaitsCentralConfig && max - time.GetElapsedTime(began) is var left && left > TimeSpan.Zero)
        {
            view = await local.WaitForChangeAsync(view.Version, left, time, cancellationToken);
        }
    }

    private void AddResponded(ProxyQuery query)
    {
        lock (_respondedLock)
        {
            _responded.Add(query);
        }
    }

    private HashSet<ProxyQuery> TakeResponded()
    {
        lock (_respondedLock)
        {
            var taken = _responded;
            _responded = [];
            return taken;
        }
    }

    /// <param name="id">The proxy's service ID.</param>
    /// <param name="query">Null if the proxy is no longer registered.</param>
    /// <param name="responses">The watches of all queries.</param>
    private void UpdateProxy(string id, ProxyQuery? query, QueryWatches<ProxyQuery, ServiceConfigResponse> responses)
    {
        if (query is null)
        {
            Saved?.Delete(id);
            return;
        }

        var response = responses.Find(query);
        if (response is not null)
        {
            Saved?.Save(id, response);
        }

        if ((response ?? WithoutResponse(responses.FindError(query))) is { } central)
        {
            local.Change(now => Merge(now, id, query, central));
        }
    }

    /// <summary>
    /// If the servers reject the query, for example because of ACLs, the proxy is registered without central
    /// configuration. If they are unavailable, the proxy waits, because the catalog cannot be written either.
    /// </summary>
    private static ServiceConfigResponse? WithoutResponse(RpcError? error) =>
        error?.Kind is null or RpcErrorKind.LeaderUnavailable or RpcErrorKind.Unavailable or RpcErrorKind.RateLimited
            ? null
            : ServiceConfigResponse.Empty;

    private ProxyQuery BuildQuery(ServiceEntry entry) =>
        new(
            ServiceConfigRequest.For(entry.Service.Service, entry.RegisteredProxy!) with // It is one of those with a proxy.
            {
                Datacenter = datacenter,
                Token = tokenOf(entry),
                AllowStale = true,
                MaxQueryTime = WaitMax,
            }
        );

    /// <summary>Merges a response into a proxy, unless a new registration has changed the proxy's query.</summary>
    private LocalView Merge(LocalView view, string id, ProxyQuery query, ServiceConfigResponse central)
    {
        if (view.Service(id) is not { RegisteredProxy: { } registered } entry || !BuildQuery(entry).Equals(query))
        {
            return view;
        }

        if (
            !entry.AwaitsCentralConfig
            && _merged.TryGetValue(entry.Service.Proxy, out var last)
            && ReferenceEquals(last.Registered, registered)
            && ReferenceEquals(last.Central, central)
        )
        {
            return view;
        }

        var merged = CentralConfig.Merge(registered, central);
        var isSame = entry.Service.Proxy.SameContent(merged);
        _merged.AddOrUpdate(isSame ? entry.Service.Proxy : merged, new(registered, central));
        return isSame && !entry.AwaitsCentralConfig
            ? view
            : view.With(
                entry with
                {
                    Service = isSame ? entry.Service : entry.Service with { Proxy = merged },
                    AwaitsCentralConfig = false,
                    IsInSync = entry.IsInSync && isSame,
                }
            );
    }

    private async ValueTask<RpcResult<WatchResult<ServiceConfigResponse>>> FetchAsync(
        ProxyQuery query,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        var result = await link.CallAsync(
            ConfigEntryMethods.ResolveServiceConfig,
            query.Request with
            {
                MinQueryIndex = index,
            },
            cancellationToken
        );
        return result.TryGet(out var reply, out var error)
            ? new WatchResult<ServiceConfigResponse>(reply.Index, reply)
            : error;
    }

    private void LogFailed(ProxyQuery query, RpcError error) => LogFailed(logger, query.Request.Name, error.Text);

    [LoggerMessage(
        LogLevel.Warning,
        "Cannot read the central configuration of a proxy, will retry: service={Service} error={Fault}"
    )]
    private static partial void LogFailed(ILogger logger, string service, string fault);

    private sealed record MergeSources(ConnectProxyConfig Registered, ServiceConfigResponse Central);
}

/// <summary>
/// The query for a proxy's central configuration. It is compared by content, so proxies with equal registrations share
/// one query.
/// </summary>
public sealed class ProxyQuery(ServiceConfigRequest request) : IEquatable<ProxyQuery>
{
    public ServiceConfigRequest Request { get; } = request;

    public bool Equals(ProxyQuery? other) => Request.SameContent(other?.Request);

    public override bool Equals(object? obj) => Equals(obj as ProxyQuery);

    public override int GetHashCode() =>
        (Request.UpstreamServiceNames ?? []).Aggregate(
            HashCode.Combine(Request.Name, Request.Token, Request.Mode, Request.MeshGateway),
            HashCode.Combine
        );
}
