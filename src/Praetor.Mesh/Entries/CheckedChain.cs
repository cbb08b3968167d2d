using System.Runtime.CompilerServices;
using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;

namespace Praetor.Mesh.Entries;

/// <summary>The properties of one service's discovery chain that the checks between config entries need.</summary>
/// <remarks>
/// Some changes check all chains, but affect few of them. A result is therefore
/// cached, and reused while the config entries that it was computed from are unchanged. A cached result always equals
/// that of a new compilation.
/// </remarks>
internal sealed class CheckedChain
{
    // Consul checks with this name, whatever the datacenter is called. Errors show it.
    private const string Datacenter = "dc1";

    private static readonly (string Kind, string Name) ProxiesKey = (
        ConfigEntryKinds.ProxyDefaults,
        ProxyDefaults.Global
    );

    // Keyed by the service's first routing entry, so that a result is freed with that config entry. Thread-safe.
    private static readonly ConditionalWeakTable<ConfigEntry, CheckedChain> Kept = [];
    private static readonly ConditionalWeakTable<ConfigEntry, CheckedChain> KeptUnbounded = [];

    // The value is null for a config entry that did not exist. The references are weak, because a result stays until
    // its chain is checked again, and must not keep replaced config entries alive.
    private readonly Dictionary<(string Kind, string Name), WeakReference<ConfigEntry>?> _inputs;

    // Null if the compiler has not read the proxy-defaults, which are not among the other inputs.
    private readonly ProxyDefaults? _proxies;

    private CheckedChain(EntrySet entries, string service, ChainPurpose purpose)
    {
        Service = service;
        var found = new Dictionary<(string, string), ConfigEntry?>();
        var (chain, compilation) = Compile(
            new EntrySet((kind, name) => found[(kind, name)] = entries.Find(kind, name), entries.ListKind),
            service,
            purpose
        );
        _proxies = found.Remove(ProxiesKey, out var proxies) ? ChainDefaults.Reduce(proxies) : null;
        _inputs = found.ToDictionary(
            static it => it.Key,
            static it => it.Value is null ? null : new WeakReference<ConfigEntry>(it.Value)
        );
        (Fault, Bytes, StopsConsul) = (compilation.Fault, compilation.Bytes, compilation.StopsConsul);
        ExceedsLimit = compilation.ExceedsLimit;
        (Protocol, IsRouted) = chain is null
            ? ("", false)
            : (chain.Protocol, chain.Nodes?[chain.StartNode].Resolver is null);
    }

    public string Service { get; }

    /// <summary>Why the chain cannot be compiled; null if it can.</summary>
    public string? Fault { get; }

    /// <inheritdoc cref="Compilation.ExceedsLimit"/>
    public bool ExceedsLimit { get; }

    public string Protocol { get; }

    /// <summary>Whether the chain starts with a router or a splitter.</summary>
    public bool IsRouted { get; }

    /// <inheritdoc cref="Compilation.Bytes"/>
    public long Bytes { get; }

    /// <inheritdoc cref="Compilation.StopsConsul"/>
    public bool StopsConsul { get; }

    /// <summary>
    /// The results for all services, one at a time. Intentions may spell a name in another way, which gives another
    /// chain.
    /// </summary>
    /// <inheritdoc cref="Create" path="/param"/>
    public static IEnumerable<CheckedChain> AllIn(EntrySet entries, ConfigEntry? changed) =>
        RoutingEntries
            .AllIn(entries)
            .Concat(entries.ListKind(ConfigEntryKinds.ServiceIntentions))
            .Select(static it => it.Name)
            .Distinct(StringComparer.Ordinal)
            .Select(service => Create(entries, service, changed))
            .OfType<CheckedChain>();

    /// <summary>
    /// The result for a service; null if it has no router, splitter or resolver, since such a chain cannot fail.
    /// </summary>
    /// <param name="entries">The config entries after the change.</param>
    /// <param name="service">The service of the chain.</param>
    /// <param name="changed">
    /// The config entry that is written or deleted, if any. A result that depends on it is not cached, because the
    /// change may be rejected. The exception is <c>proxy-defaults</c>, whose change the leader and the log both check for all chains.
    /// </param>
    /// <param name="purpose">One of the two kinds of checks.</param>
    public static CheckedChain? Create(
        EntrySet entries,
        string service,
        ConfigEntry? changed,
        ChainPurpose purpose = ChainPurpose.Check
    )
    {
        if (
            RoutingEntries.Kinds.Select(kind => entries.Find(kind, service)).FirstOrDefault(static it => it is not null)
            is not { } first
        )
        {
            return null;
        }

        var results = purpose == ChainPurpose.Check ? Kept : KeptUnbounded;
        if (results.TryGetValue(first, out var kept) && kept.Service == service && kept.HoldsIn(entries))
        {
            return kept;
        }

        var chain = new CheckedChain(entries, service, purpose);
        if (changed is null or { Kind: ConfigEntryKinds.ProxyDefaults } || !chain.DependsOn(changed))
        {
            results.AddOrUpdate(first, chain);
        }

        return chain;
    }

    public static (DiscoveryChain? Chain, Compilation Compilation) Compile(
        EntrySet entries,
        string service,
        ChainPurpose purpose
    ) =>
        ChainCompiler.Run(
            entries,
            new() { Name = service, EvaluateInDatacenter = Datacenter },
            trustDomain: "",
            purpose
        );

    /// <summary>Whether the compiler has looked for the entry of this kind and name.</summary>
    public bool DependsOn(ConfigEntry entry) =>
        entry.Kind == ProxiesKey.Kind
            ? _proxies is not null && NameCase.Same(entry.Name, ProxiesKey.Name)
            : _inputs.Keys.Any(input => input.Kind == entry.Kind && NameCase.Same(input.Name, entry.Name));

    private bool HoldsIn(EntrySet entries) =>
        _inputs.All(input =>
            entries.Find(input.Key.Kind, input.Key.Name) is { } present
                ? input.Value is { } weak && weak.TryGetTarget(out var used) && ReferenceEquals(present, used)
                : input.Value is null
        )
        && _proxies?.SameContent(ChainDefaults.Reduce(entries.Find(ProxiesKey.Kind, ProxiesKey.Name))) != false;
}
