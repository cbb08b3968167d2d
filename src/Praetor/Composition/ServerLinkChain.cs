using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Agent;
using Praetor.Agent.Caching;
using Praetor.Agent.Membership;
using Praetor.Agent.Servers;
using Praetor.Agent.Streaming;
using Praetor.Configuration;
using Praetor.Foundation.Loops;
using Praetor.Model.Diagnosis;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Probing;
using Praetor.ServerCalls.Readers;

namespace Praetor.Composition;

/// <summary>
/// The chain of links between an agent's interfaces and a server. Each link serves the calls that it can, and passes
/// all other calls, including writes, to the next link. docs/architecture.md has a diagram of the chain.
/// </summary>
internal sealed class ServerLinkChain : IDisposable
{
    private readonly SharingMetrics? _sharing;
    private readonly ServiceViews? _views;
    private readonly StaleReads? _stale;

    /// <summary>Builds the whole chain, from the server back to the interfaces.</summary>
    public ServerLinkChain(
        AgentConfig config,
        IAgentRole role,
        AgentPools pools,
        ILoggerFactory loggers,
        IMeterFactory meters
    )
    {
        var time = TimeProvider.System;
        var waits = config.Http.QueryWaits;

        // 1. The role's link reaches a server. In a client agent, this is RemoteServerLink.
        var link = role.Link;
        if (role is ClientRole client)
        {
            // 2. Identical reads share one call.
            _sharing = new SharingMetrics(meters);
            if (config.Performance.SharesReads)
            {
                link = new SharedCalls(
                    link,
                    client.RemoteLink.Current,
                    waits,
                    new Jitter(new Random()),
                    _sharing,
                    time
                );
            }

            // 3. Frequent stale reads of a service's health use a view, which a subscription keeps up to date.
            _views = CreateViews(link, client, waits, loggers);
            if (config.Performance is { SharesReads: true, UsesStreams: true })
            {
                _stale = new StaleReads(link, _views, config.Node.Datacenter, _sharing, time)
                {
                    TokenCheckAgeMax = StaleReads.ComputeTokenCheckAgeMax(config.Acl.Settings),
                };
                link = _stale;
            }

            // 4. Blocking queries for a service's health wait on the same views.
            if (config.Performance.UsesStreams)
            {
                link = new StreamedHealth(link, _views.WaitAsync);
            }
        }

        // 5. HTTP, xDS and the agent itself repeat a read at the leader if the reply is older than max_stale.
        //    A write is rejected if a server is too old for its features.
        AgentLink = new FeatureCheck(new StalenessLimit(link), pools.ListOwnServers);

        // 6. DNS records its reads, and may use the agent's cache. DNS applies its own max_stale.
        CreateDnsLink = agent => new RecordingLink(
            new CachedLink(link, agent.Cache, () => agent.Config.Dns),
            role.Reads,
            ReaderEntry.Dns,
            client: null
        );
    }

    /// <summary>Becomes <see cref="LocalAgent.Server"/>. The agent's cache also fetches through this link.</summary>
    public IServerLink AgentLink { get; }

    /// <summary>Creates the link for DNS. It needs the agent's cache, which does not exist before the agent.</summary>
    public Func<LocalAgent, IServerLink> CreateDnsLink { get; }

    public void Run(Background background, CancellationToken stopping)
    {
        if (_views is not null)
        {
            background.Run("service-views", _views.RunAsync, stopping);
        }

        if (_stale is not null)
        {
            background.Run("stale-reads", _stale.RunAsync, stopping);
        }
    }

    /// <summary>Completes the blocking queries that wait on a view, because the agent is about to stop.</summary>
    public void EndWaits() => _views?.EndWaits();

    public void Dispose()
    {
        _views?.Dispose();
        _sharing?.Dispose();
    }

    private static ServiceViews CreateViews(
        IServerLink link,
        ClientRole client,
        WaitSettings waits,
        ILoggerFactory loggers
    ) =>
        new(
            link,
            () => client.RemoteLink.UsableServers,
            client.Subscriptions,
            waits,
            new Random(),
            TimeProvider.System,
            loggers.CreateLogger<ServiceViews>()
        )
        {
            CheckServer = client.RemoteLink.Probes.CheckWaiting,
        };
}
