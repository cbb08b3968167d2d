using System.Globalization;
using Praetor.Xds.Resources;
using Praetor.Xds.Sidecars;

namespace Praetor.Xds.Delta;

/// <summary>
/// Implements the incremental xDS protocol for one stream. It tracks which resources the proxy has subscribed to and
/// which it has, and decides what to send next. Pure.
/// </summary>
/// <remarks>
/// No resource may refer to a resource that the proxy lacks, so responses are sent in this order: 1. clusters; 2. load
/// assignments and secrets; then, after the proxy has acknowledged all of these, 3. listeners; 4. routes; 5. secrets that
/// trust a new peer, whose intentions are in the listeners; 6. the removal of clusters. A sidecar's public listener carries
/// its intentions, so it waits only for the secrets, and for the clusters that it refers to itself. At most one response of
/// each type is unacknowledged. See
/// https://www.envoyproxy.io/docs/envoy/latest/api-docs/xds_protocol#incremental-xds
/// </remarks>
internal sealed class DeltaSession
{
    private readonly Subscription?[] _subscriptions = new Subscription?[ResourceTypes.All.Count];
    private readonly PublicListenerState _public = new();
    private readonly PeerRemovals _removals = new();
    private readonly RejectedSecrets _rejectedSecrets = new();

    // Null unless the proxy has connected without clusters, and has not finished its start.
    private ProxyStart? _start;

    // The offered resources, and the same resources with the marks of _removals.
    private ResourceSet? _rendered;
    private ResourceSet? _resources;
    private bool _keepsAll;
    private uint _nonce;

    /// <summary>The approximate memory of the resource names that the proxy has sent or received.</summary>
    public long Bytes
    {
        get
        {
            var bytes = 0L;
            foreach (var subscription in _subscriptions)
            {
                bytes += subscription?.Bytes ?? 0;
            }

            return bytes;
        }
    }

    /// <summary>Whether the proxy has yet to acknowledge a response.</summary>
    public bool IsPending => Array.Exists(_subscriptions, static it => it is { IsPending: true });

    /// <summary>The resource types that the proxy rejects, each with the proxy's reason. Listeners come first.</summary>
    public IEnumerable<(ResourceType Type, string Reason)> Rejections =>
        !IsRejecting
            ? []
            : from type in ResourceTypes.All
            let reason = FindRejection(type)
            where reason is not null
            orderby type != ResourceType.Listener
            select (type, reason);

    /// <summary>Whether <see cref="RetrySecrets"/> has anything to send.</summary>
    public bool HasRejectedSecrets => _rejectedSecrets.Reason is not null;

    /// <inheritdoc cref="PublicListenerState.IsFrozen"/>
    public bool IsFrozen => _public.IsFrozen;

    /// <summary>
    /// While the proxy rejects its public listener, the last listener that it has accepted and the rendered listener. Null
    /// otherwise, and if no accepted listener is known.
    /// </summary>
    public FallbackSource? FallbackSource =>
        _public is { Rejection: not null, Accepted: { } accepted } && _rendered?.PublicListener is { } rendered
            ? new(accepted, rendered, _public.HasRejectedFallback)
            : null;

    private bool IsRejecting =>
        _public.Rejection is not null
        || HasRejectedSecrets
        || Array.Exists(_subscriptions, static it => it?.Rejection is not null);

    /// <summary>Processes a request from the proxy. A request for an unsupported type is ignored.</summary>
    public void Receive(DeltaRequest request)
    {
        if (request.ResponseNonce.Length == 0 && request.Rejection is null)
        {
            OfferRejectedAgain(isChange: false);
        }

        if (ResourceTypes.Find(request.TypeUrl) is { } type)
        {
            var subscription = Find(type) ?? Subscribe(type, request);
            var replied = subscription.FindPending(request.ResponseNonce);
            subscription.Receive(request);
            if (type == ResourceType.Listener && replied is not null)
            {
                _public.RecordReply(
                    replied,
                    request.Rejection is { } it ? (it.Message, subscription.Rejection ?? "") : null
                );
            }
            else if (type == ResourceType.Secret)
            {
                RecordSecrets(subscription, replied);
            }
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
        if (resources != _rendered && (IsPending || IsRejecting) && _rendered?.IsSameAs(resources) != true)
        {
            OfferRejectedAgain(isChange: true);
            _public.RecordChange();
        }

        _keepsAll = isPartial;
        Hold(resources);
    }

    /// <summary>Sets the listener that was rendered from <see cref="FallbackSource"/>, or null if there is none.</summary>
    public void OfferFallback(XdsResource? listener) =>
        _public.Fallback = listener is null ? null : _removals.MarkListener(listener);

    /// <summary>Offers the rejected secrets again. The proxy does not report that a missing file has appeared.</summary>
    public void RetrySecrets() => _rejectedSecrets.Retry();

    /// <summary>Releases the resources while the proxy waits for its configuration or is not registered.</summary>
    public void Withdraw() => Hold(null);

    /// <summary>Returns the next response, which then counts as sent. Returns null if no response is due.</summary>
    public DeltaResponse? Next()
    {
        if (_resources is not { } resources)
        {
            return null;
        }

        if (
            _start is not null
            && ProxyStart.IsOver(
                resources,
                Find(ResourceType.Listener),
                Find(ResourceType.Route),
                Find(ResourceType.Secret)
            )
        )
        {
            _start = null;
        }

        var response =
            Next(resources, ResourceType.Cluster, removes: false)
            ?? Next(resources, ResourceType.Assignment, removes: false)
            ?? NextSecrets(resources, mayAddPeers: false);

        // A listener without the intentions for a removed peer must not overtake the secret that drops the peer.
        if (response is not null || Find(ResourceType.Secret)?.IsPending == true)
        {
            return response;
        }

        if (Find(ResourceType.Cluster)?.IsPending == true || Find(ResourceType.Assignment)?.IsPending == true)
        {
            return NextListeners(resources, isOnlyPublic: true);
        }

        return NextListeners(resources, isOnlyPublic: false)
            ?? Next(resources, ResourceType.Route, removes: false)
            ?? NextSecrets(resources, mayAddPeers: HasCurrentIntentions(resources))
            ?? Next(resources, ResourceType.Cluster, removes: MayRemoveClusters(resources));
    }

    private Subscription Subscribe(ResourceType type, DeltaRequest first)
    {
        if (type == ResourceType.Cluster && first.InitialVersions.Count == 0)
        {
            _start = new ProxyStart();
        }
        else if (type == ResourceType.Secret && first.InitialVersions.Count > 0)
        {
            _removals.Restore(first.InitialVersions);
            Hold(_rendered);
        }

        return _subscriptions[(int)type] = new Subscription(type, first);
    }

    /// <param name="secrets">The subscription, which has processed the request.</param>
    /// <param name="replied">The secrets to which the request replies; null if it is no reply.</param>
    private void RecordSecrets(Subscription secrets, IReadOnlyList<string>? replied)
    {
        if (replied is not null && _rejectedSecrets.RecordReply(replied, secrets.Rejection))
        {
            // While Envoy has a bad secret, it also rejects the listeners, clusters and certificates that are used with it.
            OfferRejectedAgain(isChange: true);
            _public.RecordChange();
        }

        // Only the rejected secrets pause, so that they cannot hold back a renewed certificate.
        secrets.Resume(isChange: false);
    }

    private void Hold(ResourceSet? rendered)
    {
        if (rendered is null)
        {
            _removals.Release();
        }

        _rendered = rendered;
        _resources = rendered is null ? null : _removals.Mark(rendered, _keepsAll);
        for (var type = 0; type < _subscriptions.Length; type++)
        {
            _subscriptions[type]?.ForgetAllBut(_resources?[(ResourceType)type]);
        }
    }

    private string? FindRejection(ResourceType type) =>
        type switch
        {
            ResourceType.Listener => _public.Rejection ?? Find(type)?.Rejection,
            ResourceType.Secret => _rejectedSecrets.Reason,
            _ => Find(type)?.Rejection,
        };

    private DeltaResponse? NextSecrets(ResourceSet resources, bool mayAddPeers)
    {
        if (
            Find(ResourceType.Secret) is not { IsPending: false } subscription
            || (!HasRejectedSecrets && subscription.IsSettled(resources[ResourceType.Secret], removes: false))
        )
        {
            return null;
        }

        var updates = new SecretUpdates(subscription, _rejectedSecrets, mayAddPeers);
        var due = updates.TakeDue(resources[ResourceType.Secret], _keepsAll, NextNonce);
        return due is null ? null : BuildResponse(ResourceType.Secret, due);
    }

    /// <summary>Whether the proxy has accepted the listeners that enforce intentions. Call it when no listener is due.</summary>
    private bool HasCurrentIntentions(ResourceSet resources) =>
        Find(ResourceType.Listener) is { IsPending: false } listeners
        && !_public.IsFrozen
        && (listeners.Rejection is null || resources.PublicListener is not null);

    private bool MayRemoveClusters(ResourceSet resources) =>
        HasTooManyClusters() || (!_keepsAll && _start?.HasAggregates != true && HasCurrentListeners(resources));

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
        _public.Rejection is null
        && Find(ResourceType.Listener)?.IsBehind(resources[ResourceType.Listener]) != true
        && Find(ResourceType.Route)?.IsBehind(resources[ResourceType.Route]) != true;

    /// <param name="resources">The proxy's complete configuration.</param>
    /// <param name="isOnlyPublic">Whether all other listeners must wait for their clusters.</param>
    private DeltaResponse? NextListeners(ResourceSet resources, bool isOnlyPublic)
    {
        if (Find(ResourceType.Listener) is not { IsPending: false } subscription)
        {
            return null;
        }

        var rendered = resources.PublicListener;
        if (rendered is null || subscription.Holds(rendered))
        {
            _public.RecordCurrent(rendered);
            return isOnlyPublic ? null : Next(resources, ResourceType.Listener, removes: !_keepsAll);
        }

        var chosen = _public.Choose(rendered);
        if (isOnlyPublic && !MayPrecedeClusters(resources, subscription, chosen))
        {
            return null;
        }

        if (_public.IsUntried(chosen))
        {
            subscription.Resume(isChange: false);
        }

        var listeners = isOnlyPublic
            ? new Dictionary<string, XdsResource> { [chosen.Name] = chosen }
            : Replace(resources[ResourceType.Listener], rendered, chosen);
        var due = subscription.TakeDue(
            listeners,
            removes: !isOnlyPublic && !_keepsAll,
            kept: isOnlyPublic ? null : resources.KeptListeners,
            offer: (IsSentWhenEmpty: false, IsPartial: _keepsAll),
            NextNonce
        );
        if (due?.Changed.Contains(chosen) == true)
        {
            _public.RecordSent(chosen, isFallback: !ReferenceEquals(chosen, rendered));
        }

        return due is null ? null : BuildResponse(ResourceType.Listener, due);
    }

    /// <summary>
    /// The public listener comes first, because Envoy shortens a long error, which must still name it. A fallback on another
    /// address stays open while the rendered listener is tried again.
    /// </summary>
    private IReadOnlyDictionary<string, XdsResource> Replace(
        IReadOnlyDictionary<string, XdsResource> listeners,
        XdsResource rendered,
        XdsResource chosen
    ) =>
        _public is { Rejection: not null, Fallback: { } fallback }
            ? listeners
                .Values.Where(it => it.Name != rendered.Name)
                .Prepend(fallback)
                .Prepend(chosen)
                .DistinctBy(static it => it.Name, StringComparer.Ordinal)
                .ToDictionary(static it => it.Name, StringComparer.Ordinal)
            : listeners;

    /// <summary>
    /// A proxy's first listeners are sent together, because Envoy reports that it is ready after that response. A listener must
    /// not precede a new cluster of its authorization service, or the requests would fail or go unchecked meanwhile.
    /// </summary>
    private bool MayPrecedeClusters(ResourceSet resources, Subscription listeners, XdsResource chosen) =>
        listeners.Has(chosen.Name)
        && !listeners.Holds(chosen)
        && resources.PublicClusters.All(name => Find(ResourceType.Cluster)?.Has(name) != false);

    private DeltaResponse? Next(ResourceSet resources, ResourceType type, bool removes)
    {
        var kept = type == ResourceType.Listener ? resources.KeptListeners : null;
        var start = type == ResourceType.Cluster ? _start : null;
        if (Find(type) is not { } subscription || subscription.IsSettled(resources[type], removes))
        {
            return null;
        }

        var offer = (resources.IsSentWhenEmpty(type), _keepsAll);
        var due = subscription.TakeDue(
            resources[type],
            removes,
            kept,
            offer,
            NextNonce,
            start?.SelectWaiting(subscription)
        );
        start?.RecordSent(due?.Changed ?? []);
        return due is null ? null : BuildResponse(type, due);
    }

    private DeltaResponse BuildResponse(ResourceType type, Update due)
    {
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
    private void OfferRejectedAgain(bool isChange)
    {
        Array.ForEach(_subscriptions, it => it?.Resume(isChange));
        if (isChange)
        {
            RetrySecrets();
        }
    }

    private Subscription? Find(ResourceType type) => _subscriptions[(int)type];
}
