using System.Net;
using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Envoy.Extensions.Filters.Network.ConnectionLimit.V3;
using Envoy.Extensions.Filters.Network.ExtAuthz.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Envoy.Extensions.Filters.Network.Rbac.V3;
using Envoy.Extensions.Filters.Network.SniCluster.V3;
using Envoy.Extensions.Filters.Network.TcpProxy.V3;
using Praetor.Foundation.Network;
using Praetor.Proxy.Authorization;
using Praetor.Proxy.ExternalAuthorization;
using Praetor.Proxy.Http;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Tcp;
using Praetor.Proxy.Tls;

namespace Praetor.Proxy.Listeners;

/// <summary>
/// A compiled filter chain. It applies TLS, the intentions and a connection limit, and then <see cref="Tcp"/> or
/// <see cref="Http"/>. Immutable.
/// </summary>
internal sealed class FilterChainTable
{
    private readonly List<AccessRules> _rules = [];
    private readonly List<ConnectionAuthorizer> _authorizers = [];

    /// <exception cref="RejectedResourceException">The configuration cannot be used.</exception>
    public FilterChainTable(FilterChain chain, TableContext context, ListenerTable? previous)
    {
        var match = chain.FilterChainMatch ?? new FilterChainMatch();
        (Port, Networks) = (match.DestinationPort, [.. match.PrefixRanges.Select(ParseNetwork)]);
        ServerNames = [.. match.ServerNames.Select(static it => it.ToLowerInvariant())];
        Sources = [.. match.SourcePrefixRanges.Select(ParseNetwork)];
        Transports = match.TransportProtocol.Length > 0 ? [match.TransportProtocol] : [];
        Tls = chain.TransportSocket is { } socket
            ? new DownstreamTls(socket, context.Tls, previous?.FindIdentity(ServerNames))
            : null;
        var dialsServerName = false;
        foreach (var filter in chain.Filters.Select(static it => ResourceReader.Unpack(it.TypedConfig)))
        {
            switch (filter)
            {
                case not null when Tcp is not null || Http is not null:
                    throw new RejectedResourceException(
                        $"{filter.Descriptor.Name} comes after the terminal filter of its chain"
                    );
                case RBAC { Rules: var rules }:
                    _rules.AddRange(rules is null ? [] : [new AccessRules(rules)]);
                    break;
                case ExtAuthz external:
                    _authorizers.Add(new ConnectionAuthorizer(external, context));
                    break;
                case ConnectionLimit limit:
                    ConnectionsMax = limit.MaxConnections;
                    break;
                case SniCluster:
                    dialsServerName = true;
                    break;
                case TcpProxy proxy:
                    Tcp = new TcpTable(proxy, dialsServerName);
                    break;
                case HttpConnectionManager manager:
                    Http = new HttpTable(manager, context);
                    break;
                default:
                    throw RejectedResourceException.Unsupported($"{filter?.Descriptor.Name} as a network filter");
            }
        }
    }

    /// <summary>The destination port to match; null for any.</summary>
    public uint? Port { get; }

    /// <summary>The destination networks to match; empty for any.</summary>
    public IReadOnlyList<IPNetwork> Networks { get; }

    /// <summary>The SNI values to match, in lower case; empty for any.</summary>
    public IReadOnlyList<string> ServerNames { get; }

    /// <summary>The transport protocol to match, <c>tls</c> or <c>raw_buffer</c>; empty for any.</summary>
    public IReadOnlyList<string> Transports { get; }

    /// <summary>The source networks to match; empty for any.</summary>
    public IReadOnlyList<IPNetwork> Sources { get; }

    /// <summary>Null if the chain does not terminate TLS.</summary>
    public DownstreamTls? Tls { get; }

    /// <summary>The maximum number of concurrent connections; null for no limit.</summary>
    public ulong? ConnectionsMax { get; }

    /// <summary>The external services that must all allow a connection, after the intentions have.</summary>
    public IReadOnlyList<ConnectionAuthorizer> Authorizers => _authorizers;

    public TcpTable? Tcp { get; }

    public HttpTable? Http { get; }

    public bool UsesServerName => ServerNames.Count + Transports.Count > 0 || Tcp?.DialsServerName == true;

    public IReadOnlyList<AccessLogFormat> Logs => Tcp?.Logs ?? Http?.Logs ?? [];

    /// <summary>Whether the chain restricts which clients may connect.</summary>
    public bool IsGuarded => Tls?.RequiresCertificate == true || _rules.Count + _authorizers.Count + Sources.Count > 0;

    /// <summary>The name of the destination service, for logs.</summary>
    public string Service => Tls?.OwnService ?? "";

    /// <summary>Why the client's connection is denied; null if it is allowed.</summary>
    public string? Authorize(DownstreamIdentity caller) =>
        caller == DownstreamIdentity.Anonymous && Tls?.RequiresCertificate == true
            ? "denied: the client presented no certificate"
            : _rules
                .Select(it => it.Authorize(caller, Service, RequestAttributes.None))
                .OfType<string>()
                .FirstOrDefault();

    private static IPNetwork ParseNetwork(CidrRange range) =>
        IPText.TryParseNetwork($"{range.AddressPrefix}/{range.PrefixLen ?? 0}", out var network)
            ? network
            : throw new RejectedResourceException($"the range {range} is invalid");
}
