using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Delta;

/// <summary>One response to send.</summary>
internal sealed record Update(string Nonce, IReadOnlyList<XdsResource> Changed, IReadOnlyList<string> Removed);

/// <summary>
/// Tracks which resources of one type a proxy wants and has. It keeps only the names and versions of earlier resources.
/// Pure.
/// </summary>
internal sealed class Subscription
{
    // The overhead of a string and its entry in a set.
    private const int BytesPerName = 64;

    // Marks the resources of a rejected response, because Envoy may still have applied the valid ones. Each marked
    // resource is sent again, or is removed if it no longer exists.
    private const string UnknownVersion = "";

    private readonly ResourceType _type;
    private readonly bool _wantsAll;
    private readonly HashSet<string> _wanted = new(StringComparer.Ordinal);

    // The version of each resource that the proxy was sent, or had when it connected.
    private readonly Dictionary<string, string> _versions = new(StringComparer.Ordinal);

    // The resources to resend even if the proxy has their version. Each name is also in _versions, which accounts for
    // its memory.
    private readonly HashSet<string> _again = new(StringComparer.Ordinal);

    // The names for which the proxy expects a response, even if no such resource exists. Null if there are none. Each name
    // is also in _wanted, which accounts for its memory.
    private HashSet<string>? _awaited;
    private Pending? _pending;
    private bool _hasResponded;
    private bool _isPaused;

    // Whether the resources have changed since the pending response was sent. If so, a rejection of that response does
    // not apply to the current resources.
    private bool _isPendingOutdated;

    // Resources for which no update is due. This avoids comparing them again after a request or a change of another
    // type.
    private (IReadOnlyDictionary<string, XdsResource> Resources, bool WithRemovals)? _settled;

    /// <param name="type">The type of the resources.</param>
    /// <param name="first">
    /// The first request of the type. If it names no resource, the proxy subscribes to all resources for as long as the
    /// stream lasts. As in Consul, <c>*</c> is an ordinary name (the recording <c>protocol/wildcard-star</c>). Secrets are
    /// sent only by name, because Envoy drops a secret that arrives before its subscription.
    /// </param>
    public Subscription(ResourceType type, DeltaRequest first)
    {
        _type = type;
        _wantsAll = first.Subscribe.Count == 0 && type != ResourceType.Secret;
        foreach (var (name, version) in first.InitialVersions)
        {
            SetVersion(name, version);
        }
    }

    public long Bytes { get; private set; }

    /// <summary>The bytes that the proxy's resource names would take in a <see cref="ReconnectRequest"/>.</summary>
    public long ReconnectLength { get; private set; }

    public bool IsPending => _pending is not null;

    /// <summary>Whether the proxy has acknowledged or rejected any response.</summary>
    public bool HasReplied { get; private set; }

    /// <summary>Why the proxy has rejected the last response; null if it has not.</summary>
    public string? Rejection { get; private set; }

    /// <summary>Whether the proxy has some version of a resource, apart from the pending response.</summary>
    public bool Has(string name) => _versions.ContainsKey(name) && _pending?.Added.Contains(name) != true;

    /// <summary>Whether the proxy has this version of a resource, and no response is pending.</summary>
    public bool Holds(XdsResource resource) =>
        _pending is null && _versions.GetValueOrDefault(resource.Name) == resource.Version;

    /// <summary>Returns the version that the proxy was sent last. It is empty after a rejection, and null without one.</summary>
    public string? FindVersion(string name) => _versions.GetValueOrDefault(name);

    public bool Wants(string name) => _wantsAll || _wanted.Contains(name);

    /// <summary>Returns the names of the resources in the pending response, or null if that has another nonce.</summary>
    public IReadOnlyList<string>? FindPending(string nonce) => _pending?.Nonce == nonce ? _pending.Changed : null;

    public void Receive(DeltaRequest request)
    {
        if (_pending is { } pending && pending.Nonce == request.ResponseNonce)
        {
            Conclude(pending, request.Rejection);
        }

        if (_wantsAll)
        {
            return;
        }

        foreach (var name in request.Unsubscribe)
        {
            Bytes -= _wanted.Remove(name) ? EstimateBytes(name) : 0;
            _again.Remove(name);
            _awaited?.Remove(name);
            SetVersion(name, null);
        }

        foreach (var name in request.Subscribe)
        {
            Bytes += _wanted.Add(name) ? EstimateBytes(name) : 0;
        }

        SendAgain(request.Subscribe);
        if (request.Unsubscribe.Count > 0)
        {
            _pending?.Changed.RemoveAll(name => !Wants(name));
            _pending?.Removed.RemoveAll(name => !Wants(name));
            _pending?.Added.RemoveWhere(name => !Wants(name));
            Trim();
        }
    }

    public void SendAgain(IEnumerable<string> names)
    {
        foreach (var name in names.Where(Wants))
        {
            _settled = null;
            if (_versions.ContainsKey(name))
            {
                _again.Add(name);
            }

            // A proxy that reconnects does not wait for the resources that it already has. A star names no resource.
            if (!_wantsAll && name != "*" && (_hasResponded || !_versions.ContainsKey(name)))
            {
                (_awaited ??= new(StringComparer.Ordinal)).Add(name);
            }
        }
    }

    /// <summary>
    /// Releases outdated resources, which would otherwise stay in memory until the pending response is acknowledged.
    /// </summary>
    public void ForgetAllBut(IReadOnlyDictionary<string, XdsResource>? resources) =>
        _settled = _settled?.Resources == resources ? _settled : null;

    /// <summary>Ends the pause after a rejection.</summary>
    /// <param name="isChange">
    /// Whether the resources have changed. If so, a rejection of the pending response does not cause a pause.
    /// </param>
    public void Resume(bool isChange) => (_isPaused, _isPendingOutdated) = (false, _isPendingOutdated || isChange);

    /// <summary>Whether the proxy lacks a change that cannot be sent at the moment.</summary>
    public bool IsBehind(IReadOnlyDictionary<string, XdsResource> resources) =>
        _isPaused || (_pending is not null && _settled?.Resources != resources);

    /// <summary>Whether an earlier comparison has shown that no update is due for these resources.</summary>
    public bool IsSettled(IReadOnlyDictionary<string, XdsResource> resources, bool removes) =>
        _settled is { } settled && settled.Resources == resources && (settled.WithRemovals || !removes);

    /// <summary>Returns the update to send and marks it as pending. Returns null if no update is due.</summary>
    /// <param name="resources">The resources that the proxy should have.</param>
    /// <param name="removes">Whether to remove all other resources.</param>
    /// <param name="kept">Otherwise, the names of the other resources that stay. Null keeps them all.</param>
    /// <param name="offer">What else decides about the response.</param>
    /// <param name="nextNonce">Called if there is a response.</param>
    /// <param name="mustWait">Selects the resources that stay due, but are not sent yet.</param>
    public Update? TakeDue(
        IReadOnlyDictionary<string, XdsResource> resources,
        bool removes,
        IReadOnlyList<string>? kept,
        (bool IsSentWhenEmpty, bool IsPartial) offer,
        Func<string> nextNonce,
        Predicate<XdsResource>? mustWait = null
    )
    {
        if (_pending is not null || _isPaused || IsSettled(resources, removes))
        {
            return null;
        }

        var changed = resources.Values.Where(IsDue).ToList();
        _settled = mustWait is not null && changed.RemoveAll(mustWait) > 0 ? null : (resources, removes);
        var outdated = _versions.Keys.Where(name => Wants(name) && !resources.ContainsKey(name));
        var removed = removes ? outdated.ToList() : [];
        if (!removes && kept is not null)
        {
            removed.AddRange(outdated.Except(kept, StringComparer.Ordinal));
        }

        AddMissing(resources, offer.IsPartial, changed, removed);
        if (changed.Count + removed.Count == 0 && (_hasResponded || (resources.Count == 0 && !offer.IsSentWhenEmpty)))
        {
            // The rejected change may have been reverted.
            Rejection = null;
            return null;
        }

        _again.Clear();
        (_hasResponded, _isPendingOutdated) = (true, false);
        var names = changed.ConvertAll(static it => it.Name);
        _pending = new Pending(nextNonce(), names, removed, [.. names.Where(name => !_versions.ContainsKey(name))]);
        changed.ForEach(resource => SetVersion(resource.Name, resource.Version));
        return new Update(_pending.Nonce, changed, removed);
    }

    /// <summary>
    /// Responds for the awaited names that have no resource. For example, a cluster can be replaced before the proxy has asked
    /// for its endpoints. Envoy would wait 15 seconds for them, and acknowledge no clusters meanwhile.
    /// </summary>
    private void AddMissing(
        IReadOnlyDictionary<string, XdsResource> resources,
        bool isPartial,
        List<XdsResource> changed,
        List<string> removed
    )
    {
        // In a partial configuration, a resource may only be late. The proxy then keeps the version that it has.
        var missing = (_awaited ?? []).Where(name =>
            !resources.ContainsKey(name) && !(isPartial && _versions.ContainsKey(name))
        );
        foreach (var name in missing.Except(removed, StringComparer.Ordinal).ToList())
        {
            if (XdsResource.CreateEmpty(_type, name) is { } empty)
            {
                changed.Add(empty);
            }
            else
            {
                removed.Add(name);
            }
        }

        _awaited = null;
    }

    private bool IsDue(XdsResource resource) =>
        Wants(resource.Name)
        && (
            !_versions.TryGetValue(resource.Name, out var version)
            || (version == resource.Version ? _again.Contains(resource.Name) : !resource.IsPlaceholder)
        );

    private void Conclude(Pending update, Rejection? rejection)
    {
        _pending = null;
        HasReplied = true;

        // Cut the message before any PEM block, because Envoy may quote a resource that contains a private key.
        Rejection = rejection is null ? null : NodeState.Shorten(rejection.Message.Split("-----BEGIN", 2)[0]);
        if (rejection is not null)
        {
            (_isPaused, _settled) = (!_isPendingOutdated, null);
            update.Changed.ForEach(name => SetVersion(name, UnknownVersion));
            update.Removed.FindAll(_versions.ContainsKey).ForEach(name => SetVersion(name, UnknownVersion));
        }
        else if (update.Removed.Count > 0)
        {
            update.Removed.ForEach(name => SetVersion(name, null));
            Trim();
        }
    }

    /// <summary>Frees the unused capacity of the collections, which <c>Bytes</c> does not count.</summary>
    private void Trim()
    {
        if (_wanted.Capacity + _versions.Capacity > 4 * (_wanted.Count + _versions.Count))
        {
            _wanted.TrimExcess();
            _versions.TrimExcess();
            _again.TrimExcess();
            _pending?.Changed.TrimExcess();
            _pending?.Removed.TrimExcess();
            _pending?.Added.TrimExcess();
            _awaited?.TrimExcess();
        }
    }

    private void SetVersion(string name, string? version)
    {
        Bytes -= _versions.Remove(name, out var old) ? EstimateBytes(name) + EstimateBytes(old) : 0;
        ReconnectLength -= old is null ? 0 : ReconnectRequest.EstimateLength(name);
        if (version is not null)
        {
            _versions[name] = version;
            Bytes += EstimateBytes(name) + EstimateBytes(version);
            ReconnectLength += ReconnectRequest.EstimateLength(name);
        }
    }

    private static long EstimateBytes(string text) => BytesPerName + (2L * text.Length);

    /// <summary>An unacknowledged response. <c>Added</c> has the changed names that are new to the proxy.</summary>
    private sealed record Pending(string Nonce, List<string> Changed, List<string> Removed, HashSet<string> Added);
}
