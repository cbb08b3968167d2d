using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Endpoint.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Envoy.Service.Discovery.V3;
using Google.Protobuf;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Listeners;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Routes;
using Praetor.Proxy.Tls;

namespace Praetor.Proxy.Resources;

/// <summary>The state of an xDS resource that the proxy has received.</summary>
/// <param name="Message">Null if the resource was rejected.</param>
/// <param name="Fault">Why the resource was rejected; null if it is active.</param>
internal sealed record HeldResource(string Version, IMessage? Message, string? Fault);

/// <summary>
/// The compiled configuration of one proxy, which connections and requests read. Only the configuration source calls
/// <see cref="Apply"/> and <c>Wanted</c>. All other members are thread-safe.
/// </summary>
/// <remarks>
/// A rejected resource is removed. Envoy keeps the last good version instead, but an old listener has the old
/// intentions, and would allow traffic that the new listener denies.
/// </remarks>
internal sealed class ProxyTables(ProxyServices services, ProxyLog log)
{
    // A route and its cluster's endpoints arrive in different messages. Traffic waits this long for the later message.
    private static readonly TimeSpan WarmingMax = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<string, UpstreamCluster> _clusters = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, RouteTable> _routes = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, CertificateSecret> _secrets = new(StringComparer.Ordinal);

    // The newest listener is last. It wins if two listeners have the same address.
    private readonly OrderedDictionary<string, ListenerTable> _listeners = new(StringComparer.Ordinal);
    private ILookup<string?, UpstreamCluster> _byEndpoints = Array
        .Empty<UpstreamCluster>()
        .ToLookup(static it => it.EndpointsName);
    private volatile Dictionary<EndPoint, ListenerTable> _byAddress = [];
    private volatile ImmutableDictionary<(string Type, string Name), HeldResource> _held = [];
    private volatile TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _hasListeners;

    public IReadOnlyDictionary<EndPoint, ListenerTable> Listeners => _byAddress;

    public IReadOnlyDictionary<(string Type, string Name), HeldResource> Held => _held;

    public IReadOnlyDictionary<string, CertificateSecret> Secrets => _secrets;

    /// <summary>Whether the source has sent its list of listeners, even an empty one.</summary>
    public bool HasListeners => _hasListeners;

    /// <summary>
    /// Completes at the next change. Get this task before reading the tables, so that no change is missed.
    /// </summary>
    public Task Changed => _changed.Task;

    public UpstreamCluster? FindCluster(string name) => _clusters.GetValueOrDefault(name);

    /// <summary>
    /// Finds a cluster, and waits briefly for its endpoints if it is new. Returns null if it does not exist.
    /// </summary>
    public async ValueTask<UpstreamCluster?> FindClusterAsync(string name, CancellationToken cancellationToken)
    {
        if (FindCluster(name) is { IsWarm: false })
        {
            await WarmAsync(name, it => FindCluster(it) is not { IsWarm: false }, cancellationToken);
        }

        return FindCluster(name);
    }

    /// <summary>
    /// Finds a route table, and waits briefly if it has not arrived yet. Returns null if it does not exist.
    /// </summary>
    public async ValueTask<RouteTable?> FindRoutesAsync(string name, CancellationToken cancellationToken)
    {
        if (!_routes.ContainsKey(name))
        {
            await WarmAsync(name, it => _held.ContainsKey((TypeUrls.Routes, it)), cancellationToken);
        }

        return _routes.GetValueOrDefault(name);
    }

    /// <summary>
    /// The names of the endpoints, routes or secrets that clusters and listeners refer to. Only the source calls this.
    /// </summary>
    public HashSet<string> Wanted(string type) =>
        type == TypeUrls.Endpoints
            ? [.. _clusters.Values.Select(static it => it.EndpointsName).OfType<string>()]
            : [.. _listeners.Values.SelectMany(it => type == TypeUrls.Routes ? it.RouteNames : it.SecretNames)];

    /// <summary>
    /// Adds, replaces and removes resources of one type. Returns an error for each rejected resource.
    /// </summary>
    public List<string> Apply(string type, IEnumerable<Resource> resources, IEnumerable<string> removed)
    {
        var (faults, held) = (new List<string>(), _held.ToBuilder());
        var context = new TableContext(
            services,
            log,
            new TlsMaterials(cause => log.Failed("certificate", cause))
            {
                FindSecret = name => _secrets.GetValueOrDefault(name),
            },
            FindCluster
        );
        foreach (var name in removed)
        {
            held.Remove((type, name));
            Remove(type, name);
        }

        foreach (var resource in resources)
        {
            var name = resource.Name;
            try
            {
                var message = new ResourceReader(log.Ignored).Accept(resource.Resource_);
                Put(type, name, message, context);
                held[(type, name)] = new HeldResource(resource.Version, message, null);
            }
            catch (Exception failure)
            {
                // This is the boundary of a message. The owners of other services control parts of it, and a bug here
                // must not let them crash the process.
                if (failure is not RejectedResourceException)
                {
                    log.Unexpected(failure);
                }

                Remove(type, name);
                held[(type, name)] = new HeldResource("", null, failure.Message);
                faults.Add($"{name}: {failure.Message}");
                log.Rejected(name, failure.Message);
            }
        }

        _held = held.ToImmutable();
        Publish(type);
        return faults;
    }

    private void Put(string type, string name, IMessage message, TableContext context)
    {
        switch (type, message)
        {
            case (TypeUrls.Clusters, Cluster cluster):
                var upstream = new UpstreamCluster(cluster, context);
                if (_held.GetValueOrDefault((TypeUrls.Endpoints, upstream.EndpointsName ?? "")) is { } known)
                {
                    upstream.Assign(known.Message as ClusterLoadAssignment);
                }

                _clusters[name] = upstream;
                break;
            case (TypeUrls.Endpoints, ClusterLoadAssignment assignment):
                Assign(name, assignment);
                break;
            case (TypeUrls.Listeners, Listener listener):
                var table = new ListenerTable(listener, context, _listeners.GetValueOrDefault(name));
                _listeners.Remove(name);
                _listeners.Add(name, table);
                break;
            case (TypeUrls.Routes, RouteConfiguration routes):
                _routes[name] = new RouteTable(routes, context);
                break;
            case (TypeUrls.Secrets, Secret { TlsCertificate: { } source }):
                _secrets.GetOrAdd(name, new CertificateSecret(name, source)).Replace(source);
                break;
            default:
                throw new RejectedResourceException($"a {message.Descriptor.Name} is not of the type {type}");
        }
    }

    private void Remove(string type, string name)
    {
        switch (type)
        {
            case TypeUrls.Clusters:
                _clusters.TryRemove(name, out _);
                break;
            case TypeUrls.Endpoints:
                Assign(name, null);
                break;
            case TypeUrls.Listeners:
                _listeners.Remove(name);
                break;
            case TypeUrls.Routes:
                _routes.TryRemove(name, out _);
                break;
            case TypeUrls.Secrets:
                _secrets.TryRemove(name, out _);
                break;
        }
    }

    private void Assign(string name, ClusterLoadAssignment? assignment)
    {
        foreach (var cluster in _byEndpoints[name])
        {
            cluster.Assign(assignment);
        }
    }

    private void Publish(string type)
    {
        if (type == TypeUrls.Clusters)
        {
            _byEndpoints = _clusters.Values.ToLookup(static it => it.EndpointsName);
        }
        else if (type == TypeUrls.Listeners)
        {
            _byAddress = _listeners
                .Values.Reverse()
                .DistinctBy(static it => it.Address)
                .ToDictionary(static it => it.Address);
            _hasListeners = true;
        }

        var changed = _changed;
        _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        changed.SetResult();
    }

    private async Task WarmAsync(string name, Func<string, bool> hasArrived, CancellationToken cancellationToken)
    {
        var late = Task.Delay(WarmingMax, services.Time, cancellationToken);
        for (var changed = Changed; !hasArrived(name) && !late.IsCompleted; changed = Changed)
        {
            await Task.WhenAny(changed, late);
        }
    }
}
