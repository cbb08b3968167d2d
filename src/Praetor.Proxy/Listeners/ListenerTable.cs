using System.Net;
using Envoy.Config.Listener.V3;
using Envoy.Extensions.Filters.Listener.HttpInspector.V3;
using Envoy.Extensions.Filters.Listener.OriginalDst.V3;
using Envoy.Extensions.Filters.Listener.TlsInspector.V3;
using Praetor.Proxy.Authorization;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Tls;

namespace Praetor.Proxy.Listeners;

/// <summary>A listener's address, and the choice of a filter chain for each connection. Immutable.</summary>
/// <remarks>
/// As in Envoy, the chains are narrowed to the best matches by destination port, destination address, SNI, transport
/// protocol and source, in that order and without backtracking. If no chain remains, the default chain serves the
/// connection.
/// </remarks>
internal sealed class ListenerTable
{
    private const int NoFit = -1;

    private readonly List<FilterChainTable> _chains;
    private readonly FilterChainTable? _default;
    private readonly RemoteKeySets _keySets;
    private readonly Dictionary<string, OwnIdentity> _identitiesByServerName = [];
    private readonly bool _inspectsTls;

    /// <exception cref="RejectedResourceException">The configuration cannot be used.</exception>
    public ListenerTable(Listener listener, TableContext context, ListenerTable? previous)
    {
        Address = EnvoyValues.ToEndPoint(listener.Address);
        SocketMode = listener.Address.Pipe is { Mode: > 0 and var mode } ? Convert.ToString(mode, 8) : "";
        var filters = listener.ListenerFilters.Select(static it => ResourceReader.Unpack(it.TypedConfig)).ToList();

        // Consul adds the HTTP inspector for HTTP destinations. Only a match on application_protocols uses its result,
        // and that field is rejected.
        if (filters.Find(static it => it is not (OriginalDst or TlsInspector or HttpInspector)) is { } foreign)
        {
            throw RejectedResourceException.Unsupported($"{foreign.Descriptor.Name} as a listener filter");
        }

        RestoresDestination = filters.Exists(static it => it is OriginalDst);
        _inspectsTls = filters.Exists(static it => it is TlsInspector);
        _keySets = new RemoteKeySets(previous?._keySets);
        context = context with { KeySets = _keySets };
        _chains = [.. listener.FilterChains.Select(it => new FilterChainTable(it, context, previous))];
        _default = listener.DefaultFilterChain is { } other ? new FilterChainTable(other, context, previous) : null;
        IsInbound = listener.TrafficDirection == Envoy.Config.Core.V3.TrafficDirection.Inbound;
        Logs = AccessLogFormat.CompileAll(listener.AccessLog);
        foreach (var chain in _chains.Append(_default))
        {
            if (chain?.Tls?.Identity is { } identity)
            {
                foreach (var name in chain.ServerNames.DefaultIfEmpty(""))
                {
                    _identitiesByServerName.TryAdd(name, identity);
                }
            }
        }
    }

    public EndPoint Address { get; }

    /// <summary>The permission bits of a Unix socket, octal; empty for the default.</summary>
    public string SocketMode { get; }

    /// <summary>Whether chains match the original destination of a redirected connection.</summary>
    public bool RestoresDestination { get; }

    /// <summary>Whether the listener receives traffic for the proxy's own service.</summary>
    public bool IsInbound { get; }

    /// <summary>The logs of connections for which there is no chain.</summary>
    public IReadOnlyList<AccessLogFormat> Logs { get; }

    public IEnumerable<string> RouteNames =>
        _chains.Append(_default).Select(static it => it?.Http?.RoutesName).OfType<string>();

    public IEnumerable<string> SecretNames =>
        _chains.Append(_default).SelectMany(static it => it?.Tls?.SecretNames ?? []);

    /// <summary>
    /// Returns the usable certificate of a chain that has one of these SNI values, or null. An empty list finds a chain
    /// without SNI values.
    /// </summary>
    public OwnIdentity? FindIdentity(IReadOnlyList<string> serverNames) =>
        serverNames
            .DefaultIfEmpty("")
            .Select(it => _identitiesByServerName.GetValueOrDefault(it))
            .FirstOrDefault(static it => it is { Certificate.Fault: null });

    /// <summary>
    /// Whether the SNI must be read first. It is skipped if no chain uses it, so that protocols in which the server
    /// speaks first do not stall.
    /// </summary>
    public bool NeedsServerName(EndPoint? destination) =>
        _inspectsTls
        && At(destination) is var chains
        && (_default?.UsesServerName == true || chains.Any(static it => it.UsesServerName));

    /// <summary>Null if no chain serves such a connection.</summary>
    /// <param name="serverName">The SNI in lower case. Empty for TLS without SNI, and null if no TLS was seen.</param>
    public FilterChainTable? FindChain(EndPoint? destination, string? serverName, EndPoint? source)
    {
        var byName = Best(
            At(destination),
            chain => ScoreMatch(chain.ServerNames, name => ScoreMatch(name, serverName ?? ""))
        );
        var transport = serverName is null ? "raw_buffer" : "tls";
        var byTransport = Best(byName, chain => ScoreMatch(chain.Transports, it => it == transport ? 1 : NoFit));
        return Best(byTransport, chain => ScoreMatch(chain.Sources, it => ScoreMatch(it, source))) is [var first, ..]
            ? first
            : _default;
    }

    private List<FilterChainTable> At(EndPoint? destination)
    {
        var ip = destination as IPEndPoint;
        var byPort = Best(
            _chains,
            chain =>
                chain.Port is null ? 0
                : chain.Port == ip?.Port ? 1
                : NoFit
        );
        return Best(byPort, chain => ScoreMatch(chain.Networks, it => ScoreMatch(it, destination)));
    }

    /// <summary>
    /// Keeps the best matches in one pass. Transparent proxies and mesh gateways have a chain for each service, and
    /// each connection is matched against them all.
    /// </summary>
    private static List<FilterChainTable> Best(List<FilterChainTable> chains, Func<FilterChainTable, int> fitOf)
    {
        var (best, bestFit) = (new List<FilterChainTable>(), 0);
        foreach (var chain in chains)
        {
            var fit = fitOf(chain);
            if (fit > bestFit)
            {
                best.Clear();
                bestFit = fit;
            }

            if (fit == bestFit)
            {
                best.Add(chain);
            }
        }

        return best;
    }

    /// <summary>A chain with a matching condition ranks above a chain without conditions.</summary>
    private static int ScoreMatch<T>(IReadOnlyList<T> conditions, Func<T, int> fitOf)
    {
        var best = conditions.Count == 0 ? 0 : NoFit;
        for (var at = 0; at < conditions.Count; at++)
        {
            best = Math.Max(best, fitOf(conditions[at]));
        }

        return best;
    }

    private static int ScoreMatch(IPNetwork network, EndPoint? address) =>
        address is IPEndPoint ip && network.Contains(ip.Address) ? network.PrefixLength + 1 : NoFit;

    private static int ScoreMatch(string pattern, string serverName) =>
        pattern == serverName ? int.MaxValue
        : pattern is ['*', '.', ..]
        && serverName.Length >= pattern.Length
        && serverName.AsSpan().EndsWith(pattern.AsSpan(1))
            ? pattern.Length
        : NoFit;
}
