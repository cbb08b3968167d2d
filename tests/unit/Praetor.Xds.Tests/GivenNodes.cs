using System.Text;
using System.Text.RegularExpressions;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Json;
using Praetor.Model.Mesh;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;

namespace Praetor.Xds.Tests;

/// <summary>Renders derived nodes from config entries, without a graph and without servers.</summary>
internal sealed class GivenNodes(ConfigEntry[] entries)
{
    public static readonly AgentSettings AgentSettings = new("dc1", AllowsByDefault: false, [])
    {
        Domains = ["consul"],
    };

    public GatewayService[] Links { get; init; } = [];

    /// <summary>The hosts of the instances that each query finds.</summary>
    public string[] Hosts { get; init; } = [];

    /// <summary>Responds to the queries about peers; null for one that finds nothing.</summary>
    public Func<NodeKey, object?> Peers { get; init; } = _ => null;

    /// <summary>The queries that the token may not ask.</summary>
    public Func<NodeKey, bool> Denies { get; init; } = _ => false;

    /// <summary>Decodes JSON with single quotes, in which each <c>&lt;a|b&gt;</c> is a random choice.</summary>
    public static T Choose<T>(string text, Random random)
        where T : IJsonRecord<T> => GoJson.Decode<T>(Encoding.UTF8.GetBytes(Choose(text, random).Replace('\'', '"')));

    /// <summary>Replaces each <c>&lt;a|b&gt;</c> with a random choice.</summary>
    public static string Choose(string text, Random random) =>
        Regex.Replace(text, "<([^>]*)>", it => random.GetItems(it.Groups[1].Value.Split('|'), 1)[0]);

    public NodeState ResolveState(NodeKey key) =>
        key is IDerived ? RenderContext.Render(key, AgentSettings, ResolveState, new())
        : !Denies(key) && ReplyTo(key) is { } value ? new NodeState { Value = value }
        : new NodeState().Failed(key, "refused");

    private object? ReplyTo(NodeKey query) =>
        Peers(query)
        ?? query switch
        {
            PeerBundleQuery or CallerBundlesQuery => Array.Empty<PeerBundle>(),
            ImportsQuery or ExportsQuery => Array.Empty<ServiceKey>(),
            DialedServersQuery => Array.Empty<DialedServer>(),
            MeshGatewayLeafQuery => new IssuedCert { CertPEM = "gateway", PrivateKeyPEM = "key" },
            RootsQuery => new TrustRoots("td.consul", "roots"),
            ServiceLeafQuery leaf => new IssuedCert
            {
                CertPEM = $"{leaf.Service} {leaf.DnsNames}",
                PrivateKeyPEM = "key",
            },
            IntentionsQuery => Array.Empty<Intention>(),
            EntriesQuery named => Array.FindAll(
                entries,
                it => it.Kind == named.Kind && (named.Name.Length == 0 || it.Name == named.Name)
            ),
            AllowedUpstreamsQuery or ServiceNamesQuery => (string[])["a", "b"],
            DatacentersQuery => (string[])["dc1", "dc2"],
            FederatedDatacentersQuery => (string[])["dc1", "dc3"],
            ServerNodesQuery => Array.ConvertAll(
                ["s1", "s*"],
                static it => (it, new Instance { Host = "10.0.0.1", Port = 8300 })
            ),
            GatewayLinksQuery => Links,
            InstancesQuery => new Instances("a", "dc1", [.. Hosts.Select(it => new Instance { Host = it, Port = 80 })]),
            ChainQuery chain => CompileChain(chain),
            _ => throw new NotSupportedException(query.Subject),
        };

    private DiscoveryChain? CompileChain(ChainQuery query)
    {
        var set = new EntrySet(
            (kind, name) => Array.Find(entries, it => it.Kind == kind && it.Name == name),
            kind => entries.Where(it => it.Kind == kind)
        );
        var request = new DiscoveryChainRequest
        {
            Name = query.Service,
            EvaluateInDatacenter = query.Datacenter.Length > 0 ? query.Datacenter : "dc1",
            OverrideProtocol = query.Protocol,
            OverrideConnectTimeout = query.ConnectTimeout,
            OverrideMeshGateway = new() { Mode = query.GatewayMode },
        };
        return ChainCompiler.TryCompile(set, request, "td.consul", out var chain, out _) ? chain : null;
    }
}
