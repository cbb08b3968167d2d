using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Google.Protobuf.WellKnownTypes;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;
using Praetor.Xds.Secrets;

namespace Praetor.Xds.Delta;

/// <summary>
/// Makes Envoy close the connections of a peer that is no longer trusted. A changed secret closes no connection, so this class
/// changes the filter chains that name the secret: it puts the number of removals into their metadata. Pure.
/// </summary>
/// <remarks>
/// The number cannot be rendered from the cluster's state, which is the same before a peering and after its deletion. It belongs
/// to the proxy, which reports it in a <see cref="SecretVersion"/> when it reconnects.
/// </remarks>
internal sealed class PeerRemovals
{
    private const string MetadataNamespace = "praetor";

    // The last version of each secret that has peers or removals. It is empty for most proxies.
    private readonly Dictionary<string, SecretVersion> _versions = new(StringComparer.Ordinal);

    // The last input and its result. Most changes affect only endpoints, and leave both collections as they are.
    private (ResourceSet Rendered, ResourceSet Marked)? _last;

    /// <summary>Continues from the versions of the secrets that a reconnecting proxy has.</summary>
    public void Restore(IEnumerable<KeyValuePair<string, string>> versions)
    {
        foreach (var (name, version) in versions)
        {
            Remember(name, SecretVersion.Parse(version));
        }

        Release();
    }

    /// <summary>Releases the last resources.</summary>
    public void Release() => _last = null;

    /// <summary>Counts the peers that have been removed since the last call, and returns the resources to send.</summary>
    /// <param name="rendered">The proxy's configuration.</param>
    /// <param name="isPartial">Whether a missing secret may only be late.</param>
    public ResourceSet Mark(ResourceSet rendered, bool isPartial)
    {
        var (secrets, listeners) = (rendered[ResourceType.Secret], rendered[ResourceType.Listener]);
        if (_last is var (before, marked) && before[ResourceType.Secret] == secrets)
        {
            if (before == rendered)
            {
                return marked;
            }

            if (before[ResourceType.Listener] == listeners)
            {
                var reused =
                    before == marked
                        ? rendered
                        : rendered.With(marked[ResourceType.Secret], marked[ResourceType.Listener]);
                _last = (rendered, reused);
                return reused;
            }
        }

        Count(secrets, isPartial);
        var result = _versions.Values.Any(static it => it.Removals > 0)
            ? rendered.With(Map(secrets, MarkSecret), Map(listeners, MarkListener))
            : rendered;
        _last = (rendered, result);
        return result;
    }

    /// <summary>Returns the listener itself unless one of its secrets has lost a peer.</summary>
    public XdsResource MarkListener(XdsResource listener) =>
        listener.Secrets.Any(name => GetRemovals(name) > 0)
            ? listener.Changed<Listener>(MarkChains, new RenderBudget(long.MaxValue))
            : listener;

    private static Dictionary<string, XdsResource> Map(
        IReadOnlyDictionary<string, XdsResource> resources,
        Func<XdsResource, XdsResource> change
    ) => resources.ToDictionary(static it => it.Key, it => change(it.Value), StringComparer.Ordinal);

    private void Count(IReadOnlyDictionary<string, XdsResource> secrets, bool isPartial)
    {
        foreach (var (name, secret) in secrets)
        {
            var (before, now) = (
                _versions.GetValueOrDefault(name, new("", "", 0)),
                SecretVersion.Parse(secret.Version)
            );
            Remember(name, now with { Removals = before.Removals + (before.TrustsMoreThan(now) ? 1u : 0u) });
        }

        foreach (var name in _versions.Keys.Where(name => !isPartial && !secrets.ContainsKey(name)).ToList())
        {
            _versions.Remove(name);
        }
    }

    private void Remember(string name, SecretVersion version)
    {
        if (version is { Peers: "", Removals: 0 })
        {
            _versions.Remove(name);
        }
        else
        {
            _versions[name] = version;
        }
    }

    private uint GetRemovals(string secret) => _versions.GetValueOrDefault(secret).Removals;

    private XdsResource MarkSecret(XdsResource secret) =>
        GetRemovals(secret.Name) > 0 ? secret.WithVersion(_versions[secret.Name].ToString()) : secret;

    private void MarkChains(Listener listener)
    {
        foreach (var chain in ListenerStyle.ListChains(listener))
        {
            if (TlsContexts.ListSecrets(chain).Select(GetRemovals).DefaultIfEmpty().Max() is > 0 and var removals)
            {
                (chain.Metadata ??= new Metadata()).FilterMetadata[MetadataNamespace] = new Struct
                {
                    Fields = { ["peer_removals"] = Value.ForNumber(removals) },
                };
            }
        }
    }
}
