using Praetor.Agent.Diagnosis;
using Praetor.Agent.Local;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Agent.Tests.AntiEntropy;

public sealed class AntiEntropyLoopTests
{
    private readonly AntiEntropySimulation _simulation = new(seed: 1);

    [Fact]
    public void The_node_is_registered_at_once()
    {
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                Assert.Equal("r1", _simulation.Catalog.Node!.Meta!["rack"]);
            },
            TimeSpan.FromMinutes(1)
        );
    }

    /// <summary>Bug: new node metadata waited for the next full sync if a request was in progress.</summary>
    [Fact]
    public void Node_that_changes_during_the_registration_of_a_service_is_written_afterwards()
    {
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                _simulation.Catalog.Requests.Clear();
                _simulation.Catalog.OnRequest = () =>
                {
                    _simulation.Catalog.OnRequest = null;
                    _simulation.Local.Change(static view => view with { IsNodeInSync = false });
                };
                _simulation.Local.Change(static view =>
                    view.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") })
                );
                await _simulation.WaitAsync(TimeSpan.FromSeconds(5));
            },
            TimeSpan.FromMinutes(1)
        );

        Assert.Contains(_simulation.Catalog.Requests, static it => it is RegisterRequest { SkipNodeUpdate: false });
    }

    /// <summary>
    /// Bug: an agent with a service in its configuration never logged the line that scripts wait for.
    /// </summary>
    [Fact]
    public void A_node_that_is_registered_together_with_a_service_is_logged_too()
    {
        _simulation.Local.Change(static view =>
            view.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") })
        );
        _simulation.Run(() => _simulation.WaitAsync(TimeSpan.FromSeconds(1)), TimeSpan.FromMinutes(1));

        Assert.Equal(
            ["Synced node info", "Synced service: service=web"],
            _simulation.Log.Lines.Select(static line => line.Text)
        );
    }

    /// <summary>
    /// Bug: for a name that they do not know, servers return the node whose ID begins with that name. The agent took
    /// that node's equal service for its own, and did not register it.
    /// </summary>
    [Fact]
    public void Services_of_a_node_that_was_found_by_its_ID_are_ignored()
    {
        var web = AntiEntropySimulation.Service("web");
        _simulation.Catalog.Node = new Node { Name = "other", Address = "10.0.0.9" };
        _simulation.Catalog.Services[web.ID] = web;
        _simulation.Local.Change(view => view.With(new ServiceEntry { Service = web }));

        _simulation.Run(() => _simulation.WaitAsync(TimeSpan.FromSeconds(1)), TimeSpan.FromMinutes(1));

        Assert.Contains(_simulation.Catalog.Requests, static it => it is RegisterRequest { Service.ID: "web" });
    }

    [Fact]
    public void A_rejected_service_is_a_problem_until_the_catalog_accepts_it()
    {
        _simulation.Catalog.Rejected.Add("web");
        _simulation.Local.Change(static view =>
            view.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") })
        );
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                Assert.Equal("web", Assert.Single(OwnProblems.RejectedIn(_simulation.Local.View)).Service);

                _simulation.Catalog.Rejected.Clear();
                await _simulation.WaitAsync(TimeSpan.FromMinutes(3));
                Assert.Empty(OwnProblems.RejectedIn(_simulation.Local.View));
            },
            TimeSpan.FromMinutes(5)
        );
    }

    [Fact]
    public void Service_is_synced_together_with_its_checks()
    {
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                _simulation.Catalog.Requests.Clear();
                _simulation.Local.Change(view =>
                    view.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web"), Token = "t" })
                        .With(new CheckEntry { Check = AntiEntropySimulation.Check("c1", "web"), Token = "t" })
                        .With(new CheckEntry { Check = AntiEntropySimulation.Check("c2", "web"), Token = "t" })
                );
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));

                var request = Assert.IsType<RegisterRequest>(Assert.Single(_simulation.Catalog.Requests));
                Assert.Equal("web", request.Service!.ID);
                Assert.Equal(["c1", "c2"], request.Checks!.Select(check => check.CheckID));
                Assert.True(request.SkipNodeUpdate);
                Assert.Equal("t", request.Token);
            },
            TimeSpan.FromMinutes(1)
        );
    }

    /// <summary>Bug: long records of another service on the node stopped all writes of its agent.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Changes_are_written_although_the_lists_of_the_node_are_too_long(bool hasCompared)
    {
        _simulation.Catalog.HasNoRoomForReplies = !hasCompared;
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                _simulation.Catalog.HasNoRoomForReplies = true;
                _simulation.Loop.CompareSoon();
                await _simulation.WaitAsync(TimeSpan.FromSeconds(2));
                _simulation.Local.Change(static view =>
                    view.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") })
                );
                await _simulation.WaitAsync(TimeSpan.FromSeconds(40));

                Assert.True(_simulation.Catalog.Services.ContainsKey("web"));
            },
            TimeSpan.FromMinutes(1)
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Changes_are_written_without_a_full_sync_only_if_an_earlier_full_sync_has_succeeded(bool hasCompared)
    {
        _simulation.Catalog.LimitsReads = !hasCompared;
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                _simulation.Catalog.LimitsReads = true;
                _simulation.Loop.CompareSoon();
                await _simulation.WaitAsync(TimeSpan.FromSeconds(2));
                _simulation.Local.Change(static view =>
                    view.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") })
                );
                await _simulation.WaitAsync(TimeSpan.FromSeconds(40));

                Assert.Equal(hasCompared, _simulation.Catalog.Services.ContainsKey("web"));
            },
            TimeSpan.FromMinutes(1)
        );
    }

    [Fact]
    public void A_leader_that_appears_late_is_found_soon()
    {
        _simulation.Catalog.FailureShare = 1;
        _simulation.Catalog.FailsWith = RpcErrorCode.NoLeader;
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromMilliseconds(300));
                _simulation.Catalog.FailureShare = 0;
                await _simulation.WaitAsync(TimeSpan.FromMilliseconds(700));
                Assert.NotNull(_simulation.Catalog.Node);
            },
            TimeSpan.FromMinutes(1)
        );
    }

    [Fact]
    public void Requested_full_sync_soon_restores_a_lost_node_even_after_a_failed_sync()
    {
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                _simulation.Catalog.Node = null;
                await _simulation.WaitAsync(TimeSpan.FromSeconds(3));
                Assert.Null(_simulation.Catalog.Node);
                _simulation.Loop.CompareSoon();
                await _simulation.WaitAsync(TimeSpan.FromSeconds(2));
                Assert.NotNull(_simulation.Catalog.Node);

                _simulation.Catalog.FailureShare = 1;
                _simulation.Loop.CompareSoon();
                await _simulation.WaitAsync(TimeSpan.FromSeconds(2));
                _simulation.Catalog.FailureShare = 0;
                _simulation.Catalog.Node = null;
                _simulation.Loop.CompareSoon();
                await _simulation.WaitAsync(TimeSpan.FromSeconds(2));
                Assert.NotNull(_simulation.Catalog.Node);
            },
            TimeSpan.FromMinutes(1)
        );
    }

    /// <summary>The server that has just joined may be the one that responds, and does not have all data yet.</summary>
    [Fact]
    public void After_a_server_has_joined_the_catalog_is_not_read_from_a_server_that_is_still_starting()
    {
        _simulation.Local.Change(static view =>
            view.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") })
        );
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                _simulation.Catalog.Requests.Clear();
                _simulation.Catalog.IsStarting = true;
                _simulation.Loop.CompareSoon();
                await _simulation.WaitAsync(TimeSpan.FromSeconds(3));
                Assert.NotEmpty(_simulation.Catalog.Requests);
                Assert.Empty(_simulation.Catalog.Requests.OfType<RegisterRequest>());
            },
            TimeSpan.FromMinutes(1)
        );
    }

    [Fact]
    public void Changed_output_is_synced_later_and_a_changed_status_at_once()
    {
        _simulation.Local.Change(static view =>
            view.With(
                new CheckEntry { Check = AntiEntropySimulation.Check("c", "", HealthStatus.Passing), HasResult = true }
            )
        );
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                Report(HealthStatus.Passing, "later");
                await _simulation.WaitAsync(TimeSpan.FromSeconds(10));
                Assert.Equal("", _simulation.Catalog.Checks["c"].Output);

                await _simulation.WaitAsync(TimeSpan.FromSeconds(25));
                Assert.Equal("later", _simulation.Catalog.Checks["c"].Output);

                Report(HealthStatus.Critical, "at once");
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                Assert.Equal("at once", _simulation.Catalog.Checks["c"].Output);
            },
            TimeSpan.FromMinutes(5)
        );
    }

    [Fact]
    public void Nothing_is_synced_during_a_batch_of_local_changes()
    {
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                using (_simulation.Local.Pause())
                {
                    _simulation.Local.Change(static view =>
                        view.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") })
                    );
                    await _simulation.WaitAsync(TimeSpan.FromMinutes(5));
                    Assert.Empty(_simulation.Catalog.Services);
                }

                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                Assert.True(_simulation.Catalog.Services.ContainsKey("web"));
            },
            TimeSpan.FromMinutes(10)
        );
    }

    /// <summary>Bug: a renamed node that synced before the leader had renamed it was missing for two minutes.</summary>
    [Fact]
    public void Denied_node_is_retried_before_the_next_regular_sync()
    {
        _simulation.Catalog.DeletedTokens.Add("agent");
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                Assert.Null(_simulation.Catalog.Node);

                _simulation.Catalog.DeletedTokens.Clear();
                await _simulation.WaitAsync(TimeSpan.FromSeconds(31));
                Assert.Equal("", _simulation.Difference());
            },
            TimeSpan.FromMinutes(1)
        );
    }

    [Fact]
    public void Service_that_the_catalog_rejects_does_not_block_other_services()
    {
        _simulation.Catalog.Rejected.Add("a");
        _simulation.Local.Change(static view =>
            view.With(new ServiceEntry { Service = AntiEntropySimulation.Service("a") })
                .With(new ServiceEntry { Service = AntiEntropySimulation.Service("b") })
        );
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(5));
                Assert.Equal(["b"], _simulation.Catalog.Services.Keys);
                Assert.Single(
                    _simulation.Catalog.Requests.OfType<RegisterRequest>(),
                    request => request.Service?.ID == "a"
                );
            },
            TimeSpan.FromMinutes(1)
        );
    }

    [Fact]
    public void A_service_that_the_catalog_cannot_store_is_tried_again_later_and_delays_no_other()
    {
        _simulation.Catalog.Rejected.Add("a");
        _simulation.Catalog.RejectsWith = RpcErrorCode.Invalid;
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                Register("a");
                for (var i = 0; i < 10; i++)
                {
                    Register("b" + i);
                    await _simulation.WaitAsync(TimeSpan.FromMilliseconds(100));
                    Assert.True(_simulation.Catalog.Services.ContainsKey("b" + i));
                }

                Assert.Equal(1, AttemptsFor("a"));
                await _simulation.WaitAsync(TimeSpan.FromSeconds(31));
                Assert.InRange(AttemptsFor("a"), 2, 4);
            },
            TimeSpan.FromMinutes(1)
        );

        void Register(string id) =>
            _simulation.Local.Change(view =>
                view.With(new ServiceEntry { Service = AntiEntropySimulation.Service(id) })
            );

        int AttemptsFor(string id) =>
            _simulation.Catalog.Requests.OfType<RegisterRequest>().Count(request => request.Service?.ID == id);
    }

    /// <summary>Better than Consul, whose check requests contain the service with the agent's older tags.</summary>
    [Fact]
    public void A_change_of_a_check_leaves_the_catalogs_tags_where_the_service_allows_them()
    {
        _simulation.Local.Change(static view =>
            view.With(
                    new ServiceEntry
                    {
                        Service = AntiEntropySimulation.Service("web", tagOverride: true) with { Tags = ["own"] },
                    }
                )
                .With(new CheckEntry { Check = AntiEntropySimulation.Check("c", "web") })
        );
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                _simulation.Catalog.Services["web"] = _simulation.Catalog.Services["web"] with { Tags = ["theirs"] };
                Report(HealthStatus.Passing, "");
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                Assert.Equal(HealthStatus.Passing, _simulation.Catalog.Checks["c"].Status);
                Assert.Equal(["theirs"], _simulation.Catalog.Services["web"].Tags!);
            },
            TimeSpan.FromMinutes(1)
        );
    }

    /// <summary>
    /// An agent and its server start together: the server's catalog seemed empty, and the tags were overwritten.
    /// </summary>
    [Fact]
    public void Starting_server_does_not_make_the_agent_overwrite_the_tags_in_the_catalog()
    {
        var service = AntiEntropySimulation.Service("web", tagOverride: true);
        _simulation.Catalog.IsStarting = true;
        _simulation.Catalog.Services["web"] = service with { Tags = ["theirs"] };
        _simulation.Local.Change(view => view.With(new ServiceEntry { Service = service with { Tags = ["own"] } }));
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(5));
                Assert.Equal(["theirs"], _simulation.Catalog.Services["web"].Tags!);
            },
            TimeSpan.FromMinutes(1)
        );
    }

    [Fact]
    public void The_catalogs_tags_win_where_the_service_allows_it()
    {
        _simulation.Local.Change(static view =>
            view.With(
                new ServiceEntry
                {
                    Service = AntiEntropySimulation.Service("web", tagOverride: true) with { Tags = ["own"] },
                }
            )
        );
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                _simulation.Catalog.Services["web"] = _simulation.Catalog.Services["web"] with { Tags = ["theirs"] };
                await _simulation.WaitAsync(TimeSpan.FromMinutes(3));
                Assert.Equal(["theirs"], _simulation.Local.View.Service("web")!.Service.Tags!);
                Assert.Equal(["theirs"], _simulation.Catalog.Services["web"].Tags!);
            },
            TimeSpan.FromMinutes(10)
        );
    }

    [Fact]
    public void Removed_service_and_its_checks_are_deregistered_in_one_request()
    {
        _simulation.Local.Change(static view =>
            view.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") })
                .With(new CheckEntry { Check = AntiEntropySimulation.Check("c1", "web") })
                .With(new CheckEntry { Check = AntiEntropySimulation.Check("c2", "web") })
        );
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                _simulation.Catalog.Requests.Clear();
                _simulation.Local.Change(static view => view.WithoutService("web"));
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                Assert.IsType<DeregisterRequest>(Assert.Single(_simulation.Catalog.Requests));
                Assert.Empty(_simulation.Catalog.Checks);
                Assert.Empty(_simulation.Local.View.Checks);
            },
            TimeSpan.FromMinutes(1)
        );
    }

    private void Report(string status, string output) =>
        _simulation.Local.Change(view =>
            view.WithResult("c", null, status, output, _simulation.World.Now, TimeSpan.FromSeconds(30))
        );

    /// <summary>
    /// Bug: the second host's node was rejected, and it deleted the services and checks of the first, with their
    /// sessions.
    /// </summary>
    [Theory]
    [InlineData(RpcErrorCode.Invalid)]
    [InlineData(RpcErrorCode.PermissionDenied)]
    public void Agent_does_not_sync_while_another_node_holds_its_name(RpcErrorCode rejection)
    {
        var catalog = _simulation.Catalog;
        catalog.Node = new Node { ID = "00000000-0000-4000-8000-000000000002", Name = "n" };
        catalog.Services["web"] = AntiEntropySimulation.Service("web");
        catalog.Checks["disk"] = AntiEntropySimulation.Check("disk", "");
        (catalog.IsNameReserved, catalog.RejectsWith) = (true, rejection);
        _simulation.Local.Change(static view =>
            view.With(new ServiceEntry { Service = AntiEntropySimulation.Service("own") })
        );
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromMinutes(3));
                _simulation.Local.Change(static view =>
                    view.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web"), IsDeleted = true })
                );
                await _simulation.Loop.FlushAsync(CancellationToken.None);
                Assert.Equal(["web", "disk"], catalog.Services.Keys.Concat(catalog.Checks.Keys));

                catalog.IsNameReserved = false;
                await _simulation.WaitAsync(TimeSpan.FromSeconds(40));
                Assert.Equal("", _simulation.Difference());
            },
            TimeSpan.FromMinutes(10)
        );
    }

    [Fact]
    public void Cloned_agent_with_the_same_name_and_ID_does_not_sync_until_the_original_has_failed()
    {
        var catalog = _simulation.Catalog;
        catalog.Node = new Node
        {
            ID = AntiEntropySimulation.LocalNode.Id,
            Name = "n",
            Address = "10.0.0.2",
        };
        catalog.Services["web"] = AntiEntropySimulation.Service("web");
        catalog.Checks["serfHealth"] = AntiEntropySimulation.Check("serfHealth", "", HealthStatus.Passing);
        _simulation.IsNameTaken = true;
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromMinutes(3));
                Assert.Equal(("10.0.0.2", 1), (catalog.Node.Address, catalog.Services.Count));

                catalog.Checks["serfHealth"] = AntiEntropySimulation.Check("serfHealth", "");
                await _simulation.WaitAsync(TimeSpan.FromSeconds(40));
                Assert.Equal("", _simulation.Difference());
            },
            TimeSpan.FromMinutes(10)
        );
    }
}
