using System.Runtime.CompilerServices;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Praetor.Xds.Delta;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Delta;

public sealed class DeltaSessionTests
{
    private readonly DeltaSession _session = new();

    public DeltaSessionTests()
    {
        _session.Receive(new DeltaRequest { TypeUrl = ResourceType.Cluster.Url() });
        _session.Receive(new DeltaRequest { TypeUrl = ResourceType.Listener.Url() });
    }

    [Fact]
    public void Listeners_wait_until_clusters_are_acknowledged()
    {
        _session.Offer(BuildSet("db"), isPartial: false);

        var clusters = Expect(ResourceType.Cluster, "db");
        Assert.Null(_session.Next());
        QueryResult(clusters);
        Expect(ResourceType.Listener, "in");
    }

    [Fact]
    public void Listeners_and_removals_wait_until_secrets_are_acknowledged()
    {
        Settle(BuildSet("db"));
        _session.Receive(new DeltaRequest { TypeUrl = ResourceType.Secret.Url(), Subscribe = { "roots" } });
        var secrets = Expect(ResourceType.Secret);

        _session.Offer(BuildSet("cache"), isPartial: false);
        QueryResult(Expect(ResourceType.Cluster, "cache"));

        Assert.Null(_session.Next());
        QueryResult(secrets);
        Expect(ResourceType.Listener, "in");
    }

    [Fact]
    public void ACK_with_a_wrong_nonce_is_ignored()
    {
        _session.Offer(BuildSet("db"), isPartial: false);

        QueryResult(new DeltaResponse(Expect(ResourceType.Cluster, "db")) { Nonce = "other" });

        Assert.Null(_session.Next());
    }

    [Fact]
    public void Equal_resources_are_not_sent_again()
    {
        Settle(BuildSet("db"));

        _session.Offer(BuildSet("db"), isPartial: false);

        Assert.Null(_session.Next());
    }

    [Fact]
    public void A_cluster_is_removed_after_the_listener_that_used_it_has_changed()
    {
        Settle(BuildSet("db"));
        _session.Offer(BuildSet("cache"), isPartial: false);

        var added = Expect(ResourceType.Cluster, "cache");
        Assert.Empty(added.Removed);
        QueryResult(added);
        QueryResult(Expect(ResourceType.Listener, "in"));

        Assert.Equal(["db"], Expect(ResourceType.Cluster).Removed);
    }

    [Fact]
    public void A_rejected_listener_keeps_its_cluster_and_is_not_repeated()
    {
        Settle(BuildSet("db"));
        _session.Offer(BuildSet("cache"), isPartial: false);
        QueryResult(Expect(ResourceType.Cluster, "cache"));

        QueryResult(Expect(ResourceType.Listener, "in"), new Rejection { Message = "port in use" });

        Assert.Null(_session.Next());
        Assert.Contains("port in use", Assert.Single(_session.Rejections).Reason, StringComparison.Ordinal);
    }

    /// <summary>
    /// Bug: they were sent again when the agent copied the virtual IP from the catalog to the registration.
    /// </summary>
    [Fact]
    public void Rejected_resources_are_not_repeated_when_they_are_rendered_again()
    {
        Settle(BuildSet("db"));
        _session.Offer(BuildSet("wrong"), isPartial: false);
        QueryResult(Expect(ResourceType.Cluster, "wrong"), new Rejection { Message = "invalid" });
        QueryResult(Expect(ResourceType.Listener, "in"));

        _session.Offer(BuildSet("wrong"), isPartial: false);

        Assert.Null(_session.Next());
    }

    /// <summary>Bug: the correction was not sent before a further change.</summary>
    [Fact]
    public void Update_made_while_a_response_is_pending_is_still_sent_after_a_NACK()
    {
        Settle(BuildSet("db"));
        _session.Offer(BuildSet("wrong"), isPartial: false);
        var wrong = Expect(ResourceType.Cluster, "wrong");
        _session.Offer(BuildSet("cache"), isPartial: false);

        QueryResult(wrong, new Rejection { Message = "invalid" });

        Expect(ResourceType.Cluster, "cache");
    }

    [Fact]
    public void Removal_is_sent_for_a_deleted_listener_even_if_Envoy_had_rejected_its_response()
    {
        Settle(BuildSet("db"));
        var more = BuildSet("db");
        more.Add(new Listener { Name = "valid" }, []);
        _session.Offer(more, isPartial: false);
        QueryResult(Expect(ResourceType.Listener, "valid"), new Rejection { Message = "another one is invalid" });

        _session.Offer(BuildSet("db"), isPartial: false);

        Assert.Equal(["valid"], Expect(ResourceType.Listener).Removed);
    }

    [Fact]
    public void Partial_configuration_removes_no_cluster_and_no_kept_listener()
    {
        Settle(BuildSet("db"));

        _session.Offer(new ResourceSet(new RenderBudget(0)) { KeptListeners = { "in" } }, isPartial: true);

        Assert.Null(_session.Next());
    }

    /// <summary>
    /// Bug: other services' long names, or ever new ones beside a faulty service, made a proxy's request to reconnect
    /// too long. Each round fills a proxy's room with new clusters.
    /// </summary>
    [Theory]
    [InlineData('a', 65)]
    [InlineData('a', 1024)]
    [InlineData('中', 339)]
    public void Reconnect_request_that_lists_all_clusters_stays_within_the_size_limit(char letter, int length)
    {
        var (reconnect, number) = (new DeltaRequest(), 0);
        for (var round = 0; round < 5; round++)
        {
            var budget = new RenderBudget(128 << 20);
            var resources = new ResourceSet(budget);
            while (budget.Spent < 64 << 20)
            {
                resources.Add(new Cluster { Name = $"{number++}{new string(letter, length)}" });
            }

            _session.Offer(resources, isPartial: true);
            while (_session.Next() is { } response)
            {
                reconnect.InitialVersions.Add(
                    response.Resources.ToDictionary(static it => it.Name, static it => it.Version)
                );
                response.Removed.ToList().ForEach(it => reconnect.InitialVersions.Remove(it));
                reconnect.Subscribe.Clear();
                reconnect.Subscribe.Add(reconnect.InitialVersions.Keys);
                Assert.InRange(reconnect.CalculateSize(), 0, ReconnectRequest.LengthMax);
                QueryResult(response);
            }
        }
    }

    [Fact]
    public void Partial_configuration_removes_a_listener_that_is_not_kept()
    {
        Settle(BuildSet("db"));

        _session.Offer(new ResourceSet(new RenderBudget(0)), isPartial: true);

        Assert.Equal(["in"], Expect(ResourceType.Listener).Removed);
    }

    [Fact]
    public void Changed_listener_is_sent_with_its_unchanged_routes()
    {
        _session.Receive(new DeltaRequest { TypeUrl = ResourceType.Route.Url(), Subscribe = { "routes" } });
        Settle(BuildSet("db"));
        _session.Offer(BuildSet("cache"), isPartial: false);
        QueryResult(Expect(ResourceType.Cluster, "cache"));

        Expect(ResourceType.Listener, "in");

        Expect(ResourceType.Route, "routes");
    }

    /// <summary>Bug: Envoy waited 15 seconds for the endpoints of a cluster that had been replaced.</summary>
    [Fact]
    public void Subscribed_name_without_a_resource_gets_one_response()
    {
        Settle(BuildSet("db"));

        _session.Receive(new DeltaRequest { TypeUrl = ResourceType.Assignment.Url(), Subscribe = { "gone" } });
        QueryResult(Expect(ResourceType.Assignment, "gone"));
        _session.Receive(new DeltaRequest { TypeUrl = ResourceType.Secret.Url(), Subscribe = { "gone" } });
        var secrets = Expect(ResourceType.Secret);
        QueryResult(secrets);
        _session.Offer(BuildSet("db"), isPartial: false);

        Assert.Equal(["gone"], secrets.Removed);
        Assert.Null(_session.Next());
    }

    [Fact]
    public void Proxy_that_reconnects_keeps_the_endpoints_of_a_missing_upstream()
    {
        Settle(BuildSet("db"));

        _session.Receive(
            new DeltaRequest
            {
                TypeUrl = ResourceType.Assignment.Url(),
                Subscribe = { "late" },
                InitialVersions = { ["late"] = "1" },
            }
        );

        Assert.Null(_session.Next());
    }

    [Fact]
    public void Secret_is_sent_as_soon_as_it_is_subscribed_although_clusters_are_unacknowledged()
    {
        _session.Offer(new RenderedSidecar("'Mode':''").Resources, isPartial: false);
        Assert.Equal(ResourceType.Cluster.Url(), _session.Next()?.TypeUrl);
        Assert.Null(_session.Next());

        _session.Receive(new DeltaRequest { TypeUrl = ResourceType.Secret.Url(), Subscribe = { "roots" } });

        Expect(ResourceType.Secret, "roots");
    }

    /// <summary>
    /// Bug: each stream kept another version of a large configuration, until the server had no memory.
    /// </summary>
    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public void Replaced_or_withdrawn_resources_can_be_garbage_collected(bool isAcknowledged, bool isWithdrawn)
    {
        var earlier = Send(isAcknowledged);

        if (isWithdrawn)
        {
            _session.Withdraw();
        }
        else
        {
            _session.Offer(BuildSet("cache"), isPartial: false);
            _session.Next();
        }

        GC.Collect();
        Assert.DoesNotContain(earlier, static it => it.IsAlive);
    }

    [Fact]
    public void Resource_names_count_against_the_memory_limit_before_they_are_acknowledged()
    {
        Send(isAcknowledged: false);

        Assert.NotEqual(0, _session.Bytes);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference[] Send(bool isAcknowledged)
    {
        var resources = BuildSet("db");
        _session.Offer(resources, isPartial: false);
        while (_session.Next() is { } response && isAcknowledged)
        {
            QueryResult(response);
        }

        return
        [
            new(resources[ResourceType.Cluster]["db"].Message),
            new(resources[ResourceType.Listener]["in"].Message),
        ];
    }

    /// <summary>A cluster, a listener that changes with it, and routes that do not.</summary>
    private static ResourceSet BuildSet(string cluster)
    {
        var set = new ResourceSet(new RenderBudget(1 << 20));
        set.Add(new Cluster { Name = cluster });
        set.Add(new Listener { Name = "in", StatPrefix = cluster }, ["routes"]);
        set.Add(new RouteConfiguration { Name = "routes" });
        return set;
    }

    private void Settle(ResourceSet resources)
    {
        _session.Offer(resources, isPartial: false);
        while (_session.Next() is { } response)
        {
            QueryResult(response);
        }
    }

    private DeltaResponse Expect(ResourceType type, params string[] names)
    {
        var response = Assert.IsType<DeltaResponse>(_session.Next());
        Assert.Equal(type.Url(), response.TypeUrl);
        Assert.Equal(names, response.Resources.Select(it => it.Name));
        return response;
    }

    private void QueryResult(DeltaResponse response, Rejection? rejection = null) =>
        _session.Receive(
            new DeltaRequest
            {
                TypeUrl = response.TypeUrl,
                ResponseNonce = response.Nonce,
                Rejection = rejection,
            }
        );
}
