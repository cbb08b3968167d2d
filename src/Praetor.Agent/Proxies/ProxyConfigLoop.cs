using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Local;
using Praetor.Agent.Loops;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Links;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Proxies;

/// <summary>
/// Merges what configuration entries say into the agent's proxies and gateways, and follows changes of these entries. Anti-entropy writes
/// the result to the catalog, where servers and proxies read it.
/// </summary>
/// <param name="local">The agent's services.</param>
/// <param name="quota">Limits the answers that are kept.</param>
/// <param name="link">The way to a server.</param>
/// <param name="datacenter">The agent's datacenter.</param>
/// <param name="tokenOf">The token with which the servers are asked for a service.</param>
/// <param name="time">The clock for retries.</param>
/// <param name="jitter">Varies the pauses before retries.</param>
/// <param name="logger">For failures.</param>
internal sealed partial class ProxyConfigLoop(
    LocalState local,
    LocalQuota quota,
    IServerLink link,
    string datacenter,
    Func<ServiceEntry, string> tokenOf,
    TimeProvider time,
    Jitter jitter,
    ILogger<ProxyConfigLoop> logger
)
{
    // As Consul's agents; the servers end the wait earlier if they are configured so.
    private static readonly GoDuration WaitMax = GoDuration.FromSeconds(600);

    private static readonly RpcError OverQuota = new(RpcErrorKind.RateLimited, "over the quota");

    private readonly WakeSignal _wake = new(time);

    // What each merged proxy was made of. A merge may make thousands of upstreams, and each change of one proxy visits all.
    private readonly ConditionalWeakTable<ConnectProxyConfig, MergeSources> _merged = [];

    // The IDs of the proxies of each query. Replaced and never changed, since the watches read it.
    private volatile Dictionary<ProxyQuery, List<string>> _proxies = [];

    /// <summary>Updates the proxies until stopping.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var answers = new QueryWatches<ProxyQuery, Answer>(AskAsync, _wake.Raise, LogFailed, time, jitter);
        local.Changed += _wake.Raise;
        try
        {
            var seen = (Proxies: -1L, Answers: -1L);
            ChargeSums? refusedAt = null;
            while (true)
            {
                var view = local.View;
                var current = (view.ProxyVersion, answers.Version);
                if (current == seen && (refusedAt is null || refusedAt == view.Charges))
                {
                    await _wake.WaitAsync(TimeSpan.MaxValue, stopping);
                    continue;
                }

                seen = current;
                _proxies = ProxiesOf(view);
                refusedAt = UpdateAll(answers, stopping) ? null : view.Charges;
            }
        }
        finally
        {
            local.Changed -= _wake.Raise;
            await answers.StopAsync();
        }
    }

    /// <summary>
    /// Completes when it is known for every proxy what configuration entries say about it; without a leader after a time, and the proxies
    /// are registered later.
    /// </summary>
    /// <param name="account">Only its proxies are awaited, so that those of one limited token do not delay the requests of others.</param>
    /// <param name="max">How long to wait.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async ValueTask SettleAsync(string account, TimeSpan max, CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        var view = local.View;
        while (
            view.AwaitsCentralConfig(account) && max - time.GetElapsedTime(began) is var left && left > TimeSpan.Zero
        )
        {
            view = await local.WaitForChangeAsync(view.Version, left, time, cancellationToken);
        }
    }

    private Dictionary<ProxyQuery, List<string>> ProxiesOf(LocalView view)
    {
        var proxies = new Dictionary<ProxyQuery, List<string>>();
        foreach (var id in view.ProxyIds)
        {
            (CollectionsMarshal.GetValueRefOrAddDefault(proxies, QueryOf(view.Services[id]), out _) ??= []).Add(id);
        }

        return proxies;
    }

    /// <returns>Whether each proxy has room for the answer that is kept for it.</returns>
    private bool UpdateAll(QueryWatches<ProxyQuery, Answer> answers, CancellationToken stopping)
    {
        var queries = _proxies.Keys.ToHashSet();
        answers.Follow(queries, stopping);
        var allFit = true;
        foreach (var (query, ids) in _proxies)
        {
            var anyFits = false;
            foreach (var id in ids)
            {
                var error = answers.ErrorOf(query);
                var fits =
                    (answers.Find(query) ?? WithoutAnswer(error)) is not { } answer || TryMerge(id, query, answer);
                Mark(id, isOverQuota: !fits || ReferenceEquals(error, OverQuota));
                anyFits |= fits;
                allFit &= fits;
            }

            if (!anyFits)
            {
                queries.Remove(query);
            }
        }

        if (queries.Count < _proxies.Count)
        {
            // An answer that counts in no quota must not be kept, so its watch starts again.
            answers.Follow(queries, stopping);
            answers.Follow(_proxies.Keys.ToHashSet(), stopping);
        }

        return allFit;
    }

    private bool TryMerge(string id, ProxyQuery query, Answer answer)
    {
        LocalView? charged = null;
        local.Change(view =>
            (charged = Charged(view, id, answer.Bytes)) is null ? view : Merge(charged, id, query, answer.Central)
        );
        return charged is not null;
    }

    /// <summary>The view in which the central settings of a proxy count so many bytes; null if its quota has no room.</summary>
    private LocalView? Charged(LocalView view, string id, long bytes)
    {
        if (
            view.Service(id) is not { RegisteredProxy: not null, Charge: { } charge } entry
            || charge.CentralBytes == bytes
        )
        {
            return view;
        }

        var after = view.With(entry with { Charge = charge with { CentralBytes = bytes } });
        return quota.FaultOf(view, charge.Account, after) is null ? after : null;
    }

    private void Mark(string id, bool isOverQuota)
    {
        if (local.View.Service(id) is not { Charge: { } charge } entry || entry.IsOverQuota == isOverQuota)
        {
            return;
        }

        local.Change(view =>
            view.Service(id) is { RegisteredProxy: not null, Charge: not null } now
                ? view.With(now with { IsOverQuota = isOverQuota })
                : view
        );
        if (isOverQuota)
        {
            LogOverQuota(logger, id, charge.Account);
        }
    }

    /// <summary>
    /// A proxy is registered without central configuration if the servers refuse to answer, for lack of rights for example. While they cannot
    /// answer, it waits: the catalog cannot be written either.
    /// </summary>
    private static Answer? WithoutAnswer(RpcError? error) =>
        error?.Kind is null or RpcErrorKind.NoLeader or RpcErrorKind.Unavailable or RpcErrorKind.RateLimited
            ? null
            : new(ServiceConfigResponse.Empty, Bytes: 0);

    private ProxyQuery QueryOf(ServiceEntry entry) =>
        new(
            ServiceConfigRequest.For(entry.Service.Service, entry.RegisteredProxy!) with // It is one of those with a proxy.
            {
                Datacenter = datacenter,
                Token = tokenOf(entry),
                AllowStale = true,
                MaxQueryTime = WaitMax,
            }
        );

    /// <summary>The view with an answer merged into a proxy, unless it was registered in another way meanwhile.</summary>
    private LocalView Merge(LocalView view, string id, ProxyQuery query, ServiceConfigResponse central)
    {
        if (view.Service(id) is not { RegisteredProxy: { } registered } entry || !QueryOf(entry).Equals(query))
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

    private async ValueTask<RpcResult<WatchedAnswer<Answer>>> AskAsync(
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
        if (!result.TryGet(out var reply, out var error))
        {
            return error;
        }

        // Once for the answer, and once for what a merge makes of it.
        var answer = new Answer(reply, Math.Max(0, (2 * reply.HeapBytes()) - Charge.CentralBytesFree));
        return !_proxies.TryGetValue(query, out var ids) || ids.Exists(id => TryReserve(id, answer.Bytes))
            ? new WatchedAnswer<Answer>(reply.Index, answer)
            : OverQuota;
    }

    /// <summary>Counts an answer when it arrives: a change of one entry can bring thousands before the loop has merged the first.</summary>
    private bool TryReserve(string id, long bytes)
    {
        LocalView? charged = null;
        local.Change(view =>
            (charged = Charged(view, id, Math.Max(bytes, view.Service(id)?.Charge?.CentralBytes ?? 0))) ?? view
        );
        return charged is not null;
    }

    private void LogFailed(ProxyQuery query, RpcError error)
    {
        if (!ReferenceEquals(error, OverQuota))
        {
            LogFailed(logger, query.Request.Name, error.Text);
        }
    }

    [LoggerMessage(
        EventId = 11961,
        Level = LogLevel.Warning,
        Message = "Cannot read the central configuration of a proxy, will retry: service={Service} error={Fault}"
    )]
    private static partial void LogFailed(ILogger logger, string service, string fault);

    [LoggerMessage(
        EventId = 11962,
        Level = LogLevel.Error,
        Message = "The agent's memory quota has no room for the central configuration of a proxy; it keeps its previous one, or is not served: service={Service} accessorID={Accessor}"
    )]
    private static partial void LogOverQuota(ILogger logger, string service, string accessor);

    private sealed record Answer(ServiceConfigResponse Central, long Bytes);

    private sealed record MergeSources(ConnectProxyConfig Registered, ServiceConfigResponse Central);
}

/// <summary>What the servers are asked about a proxy. Equal if it says the same: proxies with equal registrations share one query.</summary>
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
