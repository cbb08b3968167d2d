using System.Globalization;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Delta;

/// <summary>
/// The incremental xDS protocol of one stream: what the proxy has asked for, what it has, and what is sent next. Pure.
/// </summary>
/// <remarks>
/// So that nothing refers to what the proxy does not have, responses go in this order: 1. clusters; 2. load assignments
/// and secrets; and when the first two are acknowledged 3. listeners; 4. routes; 5. the removal of clusters. At most
/// one response of a type is unacknowledged.
/// https://www.envoyproxy.io/docs/envoy/latest/api-docs/xds_protocol#incremental-xds
/// </remarks>
internal sealed class DeltaSession
{
    private readonly Subscription?[] _subscriptions = new Subscription?[ResourceTypes.All.Count];
    private ResourceSet? _resources;
    private bool _keepsAll;
    private uint _nonce;

    /// <summary>The memory of the names that the proxy has sent or was sent, roughly.</summary>
    public long Bytes => _subscriptions.Sum(static it => it?.Bytes ?? 0);

    /// <summary>Whether a response is not yet acknowledged.</summary>
    public bool IsPending => Array.Exists(_subscriptions, static it => it is { IsPending: true });

    /// <summary>The types of which the proxy has rejected its last response, each with the proxy's reason.</summary>
    public IEnumerable<(ResourceType Type, string Reason)> Rejections =>
        ResourceTypes.All.Where(type => Of(type)?.Rejection is not null).Select(type => (type, Of(type)!.Rejection!)); // Just tested.

    /// <summary>Takes a request. One for a type that is not served is ignored.</summary>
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

    /// <summary>Sets what the proxy should have.</summary>
    /// <param name="resources">All of it.</param>
    /// <param name="isPartial">
    /// Whether some resources are missing because of an error, so that the proxy should keep those that it has.
    /// </param>
    public void Offer(ResourceSet resources, bool isPartial)
    {
        // A registration that gets its virtual IP, for example, is rendered again to the same resources.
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

    /// <summary>Releases the resources while the proxy waits or is not registered.</summary>
    public void Withdraw() => Hold(null);

    /// <summary>The next response, which then counts as sent; null if none is due.</summary>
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

        if (Of(ResourceType.Cluster)?.IsPending == true || Of(ResourceType.Assignment)?.IsPending == true)
        {
            return null;
        }

        return Next(resources, ResourceType.Listener, removes: !_keepsAll || resources.HasAllListeners)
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
    /// A part can be missing or a route rejected for ever, while another service adds clusters with ever new names.
    /// </summary>
    private bool HasTooManyClusters() => Of(ResourceType.Cluster)?.ReconnectLength > ReconnectRequest.KeptLengthMax;

    /// <summary>A listener that could not be replaced yet may still use a cluster that is gone.</summary>
    private bool HasCurrentListeners(ResourceSet resources) =>
        Of(ResourceType.Listener)?.IsBehind(resources[ResourceType.Listener]) != true
        && Of(ResourceType.Route)?.IsBehind(resources[ResourceType.Route]) != true;

    private DeltaResponse? Next(ResourceSet resources, ResourceType type, bool removes)
    {
        if (Of(type)?.TakeDue(resources[type], removes, resources.IsSentWhenEmpty(type), NextNonce) is not { } due)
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
            ResourceType.Cluster => Of(ResourceType.Assignment),
            ResourceType.Listener => Of(ResourceType.Route),
            _ => null,
        };
        foreach (var resource in due.Changed)
        {
            response.Resources.Add(resource.Message);

            // Envoy does not use a changed cluster or listener before it gets its children, even if it has them.
            children?.SendAgain(resource.Children);
        }

        return response;
    }

    private string NextNonce() => (++_nonce).ToString("x8", CultureInfo.InvariantCulture);

    /// <summary>
    /// Not after an acknowledgement: a rejected cluster brings its load assignment, whose acknowledgement would bring
    /// the cluster.
    /// </summary>
    private void OfferRejectedAgain(bool isChange) => Array.ForEach(_subscriptions, it => it?.Resume(isChange));

    private Subscription? Of(ResourceType type) => _subscriptions[(int)type];
}
