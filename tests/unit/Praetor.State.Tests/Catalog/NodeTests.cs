using Praetor.Model.Catalog;
using Praetor.State.Watches;
using Xunit;

namespace Praetor.State.Tests.Catalog;

/// <summary>Who a node is: by its name, by its ID, and what happens when the two disagree.</summary>
public sealed class NodeTests
{
    private const string IdA = "c0000000-0000-4000-8000-00000000000a";
    private const string IdB = "c0000000-0000-4000-8000-00000000000b";

    private readonly StateStoreTesting _state = new();

    [Fact]
    public void Node_query_has_its_own_index_and_matches_by_name_ID_or_ID_prefix()
    {
        Node("n", IdA);
        Node("other", IdB);
        Assert.Equal(1UL, _state.Now.NodeServicesByNameOrId(null, "n", peer: "").Index);
        Assert.Equal("n", _state.Now.NodeServicesByNameOrId(null, IdA.ToUpperInvariant(), peer: "").Value!.Node!.Name);
        Assert.Equal("n", _state.Now.FindNodeByNameOrId(null, IdA[..^1] + "A", peer: "").Value!.Name);
        Assert.Null(_state.Now.FindNodeByNameOrId(null, IdA[..^1], peer: "").Value);
        Assert.Equal(0UL, _state.Now.NodeServicesByNameOrId(null, "none", peer: "").Index);
        using var watch = new WatchSet();
        _state.Now.NodeServicesByNameOrId(watch, "none", peer: "");
        Assert.False(watch.Changed.IsCompleted);
        _state.Register("n", check: "c");
        Assert.Equal(1UL, _state.Now.NodeServicesByNameOrId(null, "n", peer: "").Index);
        _state.Register("n", "web");
        Assert.Equal(4UL, _state.Now.NodeServicesByNameOrId(null, "n", peer: "").Index);
        Assert.False(watch.Changed.IsCompleted);
        _state.Register("none");
        Assert.True(watch.Changed.IsCompletedSuccessfully);
        _state.Apply(transaction => transaction.DeleteNode("none", peer: ""));
        Assert.Equal(6UL, _state.Now.NodeServicesByNameOrId(null, "none", peer: "").Index);
    }

    /// <summary>
    /// As in Consul. The capital I with a dot has the key of <c>i</c>, but does not fold to it, unlike the Kelvin sign
    /// and <c>k</c>.
    /// </summary>
    [Theory]
    [InlineData("\u0130", "i", "i")]
    [InlineData("i", "\u0130", "\u0130")]
    [InlineData("I", "i", "I")]
    [InlineData("\u212a", "k", "\u212a")]
    public void Node_name_is_updated_only_if_the_new_spelling_differs_under_Unicode_case_folding(
        string first,
        string second,
        string stored
    )
    {
        foreach (var name in (string[])[first, second])
        {
            _state.Apply(it => it.EnsureRegistration(new RegisterRequest { Node = name, Address = "10.0.0.1" }));
        }

        Assert.Equal(stored, _state.Now.FindNodeByNameOrId(null, first, peer: "").Value?.Name);
    }

    [Fact]
    public void A_known_ID_under_another_name_renames_the_node_and_drops_what_the_old_name_had()
    {
        Node("n", IdA);
        _state.Register("n", "web", check: "c");
        _state.CreateSession("s", "n");
        Node("renamed", IdA);
        Assert.Equal((1UL, 4UL), (Named("renamed")!.CreateIndex, Named("renamed")!.ModifyIndex));
        Assert.Null(Named("n"));
        Assert.Empty(_state.Now.Services(null, peer: "").Value);
        Assert.Empty(_state.Now.SessionList(null).Value);
        Assert.Empty(_state.Now.ChecksInState(null, HealthStatus.Any, peer: "").Value);
    }

    /// <summary>
    /// Bug: the instance was joined with all of its checks after each check, so that one entry took the square of their
    /// number.
    /// </summary>
    [Theory]
    [InlineData("")]
    [InlineData("web")]
    public void Many_checks_are_written_and_deleted_with_work_in_proportion_to_their_number(string service)
    {
        var (few, many) = (AllocatedFor(400), AllocatedFor(4000));

        Assert.InRange(many.Writing, 0, 15 * few.Writing);
        Assert.InRange(many.Deleting, 0, 15 * few.Deleting);

        (long Writing, long Deleting) AllocatedFor(int count)
        {
            _state.Register("n", "web");
            var checks = Enumerable
                .Range(0, count)
                .Select(it => new HealthCheck { CheckID = $"c{it}", ServiceID = service });
            var request = new RegisterRequest
            {
                Node = "n",
                SkipNodeUpdate = true,
                Checks = [.. checks],
            };
            var before = GC.GetAllocatedBytesForCurrentThread();
            _state.Apply(transaction => transaction.EnsureRegistration(request));
            var written = GC.GetAllocatedBytesForCurrentThread();
            Assert.Equal(
                count,
                Assert.Single(_state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Value).Checks?.Count
            );
            _state.Apply(transaction => transaction.DeleteNode("n", peer: ""));
            return (written - before, GC.GetAllocatedBytesForCurrentThread() - written);
        }
    }

    [Fact]
    public void The_name_of_a_living_node_is_reserved()
    {
        Node("n", IdA);
        _state.Register("n", check: "serfHealth");
        Assert.Equal(
            $"failed inserting node: Error while renaming Node ID: \"{IdB}\": Node name N is reserved by node {IdA}"
                + " with name n (10.0.0.1)",
            Node("N", IdB).Rejection
        );
        Node("m", IdB);
        Assert.Equal(
            $"failed inserting node: Error while renaming Node ID: \"{IdB}\" (10.0.0.1): Node name n is reserved by"
                + $" node {IdA} with name n (10.0.0.1)",
            Node("n", IdB).Rejection
        );
        Assert.Equal(IdB, Named("m")!.ID);
    }

    [Fact]
    public void The_name_of_a_node_that_is_down_or_that_gossip_never_knew_can_be_taken()
    {
        Node("n", IdA);
        Assert.True(Node("n", IdB).IsDone);
        _state.Register("n", check: "serfHealth", status: HealthStatus.Critical);
        Assert.True(Node("n", IdA).IsDone);
        Assert.Equal("n", _state.Now.FindNodeByNameOrId(null, IdA, peer: "").Value!.Name);
        Assert.Null(_state.Now.FindNodeByNameOrId(null, IdB, peer: "").Value);
    }

    [Fact]
    public void Live_node_without_an_ID_can_be_given_one()
    {
        _state.Register("n", check: "serfHealth");
        Assert.True(Node("N", IdA).IsDone);
        Assert.Equal(IdA, Assert.Single(_state.Now.Nodes(null, peer: "").Value).ID);
    }

    private Node? Named(string name) => _state.Now.FindNodeByNameOrId(null, name, peer: "").Value;

    private WriteOutcome Node(string name, string id) =>
        _state.Apply(transaction =>
            transaction.EnsureRegistration(
                new RegisterRequest
                {
                    Node = name,
                    ID = id,
                    Address = "10.0.0.1",
                }
            )
        );
}
