using System.Globalization;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Delta;

/// <summary>
/// Implements the incremental xDS protocol for one stream. It tracks which resources the proxy has subscribed to and
/// which it has, and decides what to send next. Pure.
/// </summary>
/// <remarks>
/// No resource may refer to a resource that the proxy lacks, so responses are sent in this order: 1. clusters; 2. load
/// assignments and secrets; then, after the proxy has acknowledged the clusters and load assignments, 3. listeners; 4.
/// routes; 5. the removal of clusters. At most one response of each type is unacknowledged. See
/// https://www.envoyproxy.io/docs/envoy/latest/api-docs/xds_protocol#incremental-xds
/// </remarks>
internal sealed class DeltaSession
{
    private readonly Subscription?[] _subscriptions = new Subscription?[ResourceTypes.All.Count];
    private ResourceSet? _resources;
    private bool _keepsAll;
    private uint _nonce;

    /// <summary>The approximate memory of the resource names that the proxy has sent or received.</summary>
    public long Bytes => _subscriptions.Sum(static it => it?.Bytes ?? 0);

    /// <summary>Whether the proxy has yet to acknowledge a response.</summary>
    public bool IsPending => Array.Exists(_subscriptions, static it => it is { IsPending: true });

    /// <summary>The resource types whose last response the proxy has rejected, each with the proxy's reason.</summary>
    public IEnumerable<(ResourceType Type, string Reason)> Rejections =>
        ResourceTypes
            .All.Where(type => Find(type)?.Rejection is not null)
            .Select(type => (type, Find(type)!.Rejection!)); // The Where clause excludes null.

    /// <summary>Processes a request from the proxy. A request for an unsupported type is ignored.</summary>
    public void Receive(DeltaRequest request)
    {
        if (request.ResponseNonce.Length == 0 && request.Rejection is null)
        {
            OfferRejectedAgain(isChange: false);
        }

        if (ResourceTypes.Find(request.TypeUrl) is { } type)
        {
            (_subscriptions[(int)type] ??= new Subscription(request)).Receive(request);
        }
    }

    /// <summary>Sets the resources that the proxy should have.</summary>
    /// <param name="resources">The proxy's complete configuration.</param>
    /// <param name="isPartial">
    /// Whether an error has left some resources out. If true, the proxy keeps its clusters and the
    /// <see cref="ResourceSet.KeptListeners"/>.
    /// </param>
    public void Offer(ResourceSet resources, bool isPartial)
    {
        // A new rendering can produce the same resources, for example when a registration gets its virtual IP.
        if (
            resources != _resources
            && Array.Exists(_subscriptions, static it => it is { IsPending: true } or { Rejection: not null })
            && _resources?.IsSameAs(resources) != true
        )
        {
            OfferRejectedAgain(isChange: true);
        }

        _keepsAll = isPartial;
        Hold(resources);
    }

    /// <summary>Releases the resources while the proxy waits for its configuration or is not registered.</summary>
    public void Withdraw() => Hold(null);

    /// <summary>Returns the next response, which then counts as sent. Returns null if no response is due.</summary>
    public DeltaResponse? Next()
    {
        if (_resources is not { } resources)
        {
            return null;
        }

        var response =
            Next(resources, ResourceType.Cluster, removes: false)
            ?? Next(resources, ResourceType.Assignment, removes: false)
            ?? Next(resources, ResourceType.Secret, removes: false);
        if (response is not null)
        {
            return response;
        }

        if (Find(ResourceType.Cluster)?.IsPending == true || Find(ResourceType.Assignment)?.IsPending == true)
        {
            return null;
        }

        return Next(resources, ResourceType.Listener, removes: !_keepsAll)
            ?? Next(resources, ResourceType.Route, removes: false)
            ?? Next(
                resources,
                ResourceType.Cluster,
                removes: HasTooManyClusters() || (!_keepsAll && HasCurrentListeners(resources))
            );
    }

    private void Hold(ResourceSet? resources)
    {
        _resources = resources;
        for (var type = 0; type < _subscriptions.Length; type++)
        {
            _subscriptions[type]?.ForgetAllBut(resources?[(ResourceType)type]);
        }
    }

    /// <summary>
    /// Whether outdated clusters must be removed to keep the reconnect request small. They normally stay while the
    /// configuration is partial or a route is rejected, which can last forever. Meanwhile, another service could keep
    /// adding clusters with new names.
    /// </summary>
    private bool HasTooManyClusters() => Find(ResourceType.Cluster)?.ReconnectLength > ReconnectRequest.KeptLengthMax;

    /// <summary>
    /// Whether the proxy has been sent the current listeners and routes. Until then, an old listener or route can still
    /// use an outdated cluster.
    /// </summary>
    private bool HasCurrentListeners(ResourceSet resources) =>
        Find(ResourceType.Listener)?.IsBehind(resources[ResourceType.Listener]) != true
        && Find(ResourceType.Route)?.IsBehind(resources[ResourceType.Route]) != true;

    private DeltaResponse? Next(ResourceSet resources, ResourceType type, bool removes)
    {
        var kept = type == ResourceType.Listener ? resources.KeptListeners : null;
        if (
            Find(type)?.TakeDue(resources[type], removes, kept, resources.IsSentWhenEmpty(type), NextNonce)
            is not { } due
        )
        {
            return null;
        }

        var response = new DeltaResponse
        {
            TypeUrl = type.Url(),
            Nonce = due.Nonce,
            Removed = { due.Removed },
        };
        var children = type switch
        {
            ResourceType.Cluster => Find(ResourceType.Assignment),
            ResourceType.Listener => Find(ResourceType.Route),
            _ => null,
        };
        foreach (var resource in due.Changed)
        {
            response.Resources.Add(resource.Message);

            // Envoy does not use a changed cluster or listener until it receives the endpoints or routes again, even if
            // they are unchanged.
            children?.SendAgain(resource.Children);
        }

        return response;
    }

    private string NextNonce() => (++_nonce).ToString("x8", CultureInfo.InvariantCulture);

    /// <summary>
    /// Do not call this after an acknowledgement. A rejected cluster is sent with its load assignment, and the
    /// acknowledgement of that assignment would send the cluster again, in an endless loop.
    /// </summary>
    private void OfferRejectedAgain(bool isChange) => Array.ForEach(_subscriptions, it => it?.Resume(isChange));

    private Subscription? Find(ResourceType type) => _subscriptions[(int)type];
}
