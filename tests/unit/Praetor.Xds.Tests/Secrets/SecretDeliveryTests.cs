using Praetor.Model.Mesh;
using Praetor.Xds.Delta;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Xunit;
using static Praetor.Xds.Tests.SimulatedSidecar;

namespace Praetor.Xds.Tests.Secrets;

/// <summary>What a stream sends when certificates or peers change. Envoy closes connections only if a listener changes.</summary>
public sealed class SecretDeliveryTests
{
    private const string Upstream = "'Upstreams':[{'DestinationName':'a','LocalBindPort':1}]";
    private const string Inbound = "inbound-roots:web";

    private const string EscapeHatches = """
        'Upstreams':[{'DestinationName':'a','LocalBindPort':1,'Config':{'envoy_cluster_json':
          '{\'@type\':\'type.googleapis.com/envoy.config.cluster.v3.Cluster\',\'name\':\'own\'}'}}],
        'Config':{'envoy_public_listener_json':
          '{\'@type\':\'type.googleapis.com/envoy.config.listener.v3.Listener\',\'name\':\'public_listener\',\'filter_chains\':[{}]}'}
        """;

    private readonly SimulatedSidecar _proxy = new();

    /// <summary>Bug: Envoy closed all inbound connections ten minutes after each renewal and rotation.</summary>
    [Theory]
    [InlineData(Upstream)]
    [InlineData(EscapeHatches)]
    public void Renewal_and_rotation_send_only_secrets(string fields)
    {
        _proxy.Update(fields, Serve());

        Assert.Equal(["Secret leaf:web"], Update(fields, Serve(leaf: "second")));
        Assert.Equal([$"Secret {Inbound} roots"], Update(fields, Serve(leaf: "second", roots: "old new")));
        Assert.Equal([$"Secret {Inbound} roots"], Update(fields, Serve(leaf: "second", roots: "new")));
    }

    [Fact]
    public void New_peer_changes_no_listener()
    {
        _proxy.Update(Upstream, Serve());

        Assert.Equal([$"Secret {Inbound}"], Update(Upstream, Serve(peers: ["east"])));
        Assert.Equal([$"Secret {Inbound}"], Update(Upstream, Serve(peers: ["east", "west"])));
    }

    [Fact]
    public void New_peer_is_trusted_only_after_the_listener_has_its_intentions()
    {
        _proxy.Update(Upstream, Serve(named: "east"));

        Assert.Equal(
            ["Listener public_listener:0.0.0.0:21000", $"Secret {Inbound}"],
            Update(Upstream, Serve(peers: ["east"], named: "east"))
        );
    }

    [Fact]
    public void New_peer_is_not_trusted_while_the_intentions_are_frozen()
    {
        _proxy.Update(Upstream, Serve(named: "east"));
        _proxy.RejectsAll = true;

        _proxy.Update(Upstream, Serve(leaf: "second", peers: ["east"], named: "east"));

        Assert.DoesNotContain("east.consul", _proxy.ReadSecret(Inbound), StringComparison.Ordinal);
        Assert.Contains("second", _proxy.ReadSecret("leaf:web"), StringComparison.Ordinal);
    }

    /// <summary>Bug: the listener without the intentions for the old peer arrived while that peer was still trusted.</summary>
    [Fact]
    public void Replaced_peer_is_dropped_before_the_listener_and_its_successor_is_trusted_after_it()
    {
        _proxy.Update(Upstream, Serve(peers: ["east"], named: "east"));

        Assert.Equal(
            [$"Secret {Inbound}", "Listener public_listener:0.0.0.0:21000", $"Secret {Inbound}"],
            Update(Upstream, Serve(peers: ["west"], named: "east"))
        );
        Assert.Contains("west.consul", _proxy.ReadSecret(Inbound), StringComparison.Ordinal);
    }

    /// <summary>Bug: the whole secret waited for the listener, so it kept the deleted peer and lacked the new root.</summary>
    [Fact]
    public void Waiting_peer_holds_back_neither_a_removal_nor_a_new_root()
    {
        _proxy.Update(Upstream, Serve(peers: ["east", "north"], named: "east"));
        _proxy.RejectsAll = true;

        _proxy.Update(Upstream, Serve(roots: "old rotated", peers: ["north", "west"], named: "west"));

        var secret = _proxy.ReadSecret(Inbound);
        Assert.All(["north.consul", "rotated"], it => Assert.Contains(it, secret, StringComparison.Ordinal));
        Assert.All(["east.consul", "west.consul"], it => Assert.DoesNotContain(it, secret, StringComparison.Ordinal));
    }

    /// <summary>Envoy would keep using a removed secret, and keeps its connections when only a secret changes.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Deleted_peering_replaces_the_secret_and_then_the_filter_chain(bool isWhileDisconnected)
    {
        _proxy.Update(Upstream, Serve(peers: ["east", "west"]));
        var listeners = new HashSet<string> { _proxy.PublicListener };

        foreach (
            var peers in (string[][])
                [
                    ["east"],
                    [],
                ]
        )
        {
            if (isWhileDisconnected)
            {
                _proxy.Reconnect();
            }

            Assert.Equal(["Secret", "Listener"], Update(Upstream, Serve(peers: peers)).Select(it => it.Split(' ')[0]));
            Assert.DoesNotContain("west.consul", _proxy.ReadSecret(Inbound), StringComparison.Ordinal);
            Assert.True(listeners.Add(_proxy.PublicListener));
        }

        Assert.Empty(_proxy.Removed);
    }

    [Fact]
    public void Restart_of_the_agent_after_a_deleted_peering_changes_no_listener()
    {
        _proxy.Update(Upstream, Serve(peers: ["east", "west"]));
        _proxy.Update(Upstream, Serve(peers: ["east"]));

        _proxy.Reconnect();

        Assert.All(
            Update(Upstream, Serve(peers: ["east"])),
            it => Assert.StartsWith("Secret", it, StringComparison.Ordinal)
        );
        Assert.Equal([$"Secret {Inbound}"], Update(Upstream, Serve(peers: ["east", "north"])));
    }

    [Fact]
    public void Deleted_peering_also_changes_the_fallback_listener()
    {
        const string Rejected = $"'AccessLogs':{{'Enabled':true,'Type':'file','Path':'/{Marker}'}}";
        _proxy.Update(Upstream, Serve(peers: ["east"]));
        var before = _proxy.PublicListener;

        _proxy.Update($"{Upstream},{Rejected}", Serve());

        Assert.NotEqual(before, _proxy.PublicListener);
        Assert.False(_proxy.Session.IsFrozen);
    }

    /// <summary>Envoy drops a secret that it has not subscribed to, so the stream must not count it as delivered.</summary>
    [Fact]
    public void Subscription_without_names_gets_no_secrets()
    {
        var session = new DeltaSession();
        session.Offer(new RenderedSidecar("'Mode':''").Resources, isPartial: false);

        session.Receive(new DeltaRequest { TypeUrl = ResourceType.Secret.Url() });

        Assert.Empty(session.Next()?.Resources ?? []);
    }

    [Fact]
    public void Secrets_of_a_rejected_response_are_sent_again_separately()
    {
        _proxy.Update(Upstream, Serve());
        _proxy.BadSecrets.Add(Inbound);

        var sent = Update(Upstream, Serve(leaf: "second", roots: "new"));

        Assert.Equal(
            [$"Secret {Inbound} leaf:web roots", $"Secret {Inbound}", "Secret leaf:web", "Secret roots"],
            sent.Distinct()
        );
        Assert.Contains("second", _proxy.ReadSecret("leaf:web"), StringComparison.Ordinal);
        Assert.Equal(ResourceType.Secret, Assert.Single(_proxy.Session.Rejections).Type);
    }

    /// <summary>Bug: Envoy acknowledged the unchanged copy without applying it, and the proxy's state became current.</summary>
    [Fact]
    public void Rejected_secret_is_retried_with_other_bytes_until_the_proxy_applies_it()
    {
        _proxy.Update(Upstream, Serve());
        _proxy.BadSecrets.Add("leaf:web");
        _proxy.Update(Upstream, Serve(leaf: "second"));

        for (var retry = 0; retry < 3; retry++)
        {
            _proxy.Session.RetrySecrets();
            Assert.Equal(["Secret leaf:web"], Update(Upstream, Serve(leaf: "second")));
            Assert.Single(_proxy.Session.Rejections);
        }

        _proxy.BadSecrets.Clear();
        _proxy.Session.RetrySecrets();
        _proxy.Update(Upstream, Serve(leaf: "second"));

        Assert.Contains("second", _proxy.ReadSecret("leaf:web"), StringComparison.Ordinal);
        Assert.Empty(_proxy.Session.Rejections);
    }

    [Fact]
    public void Listener_that_a_bad_secret_has_blocked_follows_the_good_secret()
    {
        _proxy.Update(Upstream, Serve(peers: ["east"]));
        _proxy.BadSecrets.Add("leaf:web");
        _proxy.RejectsAll = true;
        var servers = Serve(leaf: "second", peers: ["east"], named: "east");
        _proxy.Update(Upstream, servers);

        _proxy.BadSecrets.Clear();
        _proxy.RejectsAll = false;
        _proxy.Session.RetrySecrets();
        _proxy.Update(Upstream, servers);

        Assert.Contains("svc/shop", _proxy.PublicListener, StringComparison.Ordinal);
        Assert.Empty(_proxy.Session.Rejections);
    }

    /// <summary>
    /// With <c>named</c>, an intention names the service <c>shop</c> of that peer. Its action is the opposite of the default, so
    /// that it appears in the listener.
    /// </summary>
    private static GivenNodes Serve(
        string leaf = "first",
        string roots = "old",
        string[]? peers = null,
        string? named = null
    ) =>
        new([])
        {
            Peers = key =>
                key switch
                {
                    ServiceLeafQuery => new IssuedCert { CertPEM = leaf, PrivateKeyPEM = "key" },
                    RootsQuery => new TrustRoots("td.consul", roots),
                    CallerBundlesQuery => Array.ConvertAll(
                        peers ?? [],
                        it => new PeerBundle(it, $"{it}.consul", "", [TestRoots.Get(it)])
                    ),
                    IntentionsQuery when named is not null => (Intention[])
                        [
                            new()
                            {
                                SourceName = "shop",
                                SourcePeer = named,
                                Action = "allow",
                            },
                        ],
                    _ => null,
                },
        };

    private List<string> Update(string fields, GivenNodes servers)
    {
        _proxy.Responses.Clear();
        _proxy.Update(fields, servers);
        return [.. _proxy.Responses];
    }
}
