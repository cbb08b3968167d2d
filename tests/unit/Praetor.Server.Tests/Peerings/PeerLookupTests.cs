using Praetor.Mesh.Intentions;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.Peerings;
using Praetor.Model.Protos;
using Praetor.Server.PeerStreams;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Peerings;

/// <summary>How a peer is found: by its name, as a member of a group, and at an address.</summary>
public sealed class PeerLookupTests
{
    private readonly StateStore _store = new();
    private ulong _index;

    /// <summary>It is part of the index of each chain with a target at that peer.</summary>
    [Fact]
    public void Index_of_a_locality_does_not_fall_when_the_peering_is_removed()
    {
        Write(static it => it.SetPeering(new Peering { Id = "1", Name = "b" }));
        Write(static it => it.TerminatePeering("1"));

        Write(static it => it.DeletePeering("b"));

        Assert.Null(_store.View().PeeringByName(null, "b").Value);
        Assert.Equal(_index, _store.View().PeerLocality(null, "b").Index);
    }

    [Fact]
    public void Lookup_by_name_does_not_copy_the_other_peerings()
    {
        const int Count = 200;
        foreach (var name in Enumerable.Range(0, Count).Select(static number => $"p{number}"))
        {
            Write(it => it.SetPeering(new Peering { Id = name, Name = name }));
        }

        var view = _store.View();
        Assert.Equal("p99", view.PeeringByName(null, "P99").Value?.Name);
        var before = GC.GetAllocatedBytesForCurrentThread();

        view.PeeringByName(null, "p99");

        // A copy takes more than 250 bytes.
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, Count * 100);
    }

    [Fact]
    public void Chain_is_compiled_once_for_all_peers()
    {
        var exports = new Exports(_store.View(), null, "dc1");

        Assert.Equal("web", Assert.Single(exports.GetTargets("web")).Service);
        Assert.Same(exports.GetTargets("web"), exports.GetTargets("web"));
    }

    [Fact]
    public void Deny_intention_for_a_peer_overrides_a_sameness_group_even_if_the_peer_name_differs_in_case()
    {
        var group = new SamenessGroup { Name = "all", Members = [new() { Peer = "B" }] };
        var between = new Intention { SourceName = "web", DestinationName = "db" };

        var deciding = IntentionSet.ForMembers(
            [
                between with
                {
                    SourceSamenessGroup = "all",
                    Action = "allow",
                },
                between with
                {
                    SourcePeer = "b",
                    Action = "deny",
                },
            ],
            _ => group
        );

        Assert.Equal("deny", Assert.Single(deciding).Action);
    }

    [Theory]
    [InlineData("a.example:8503", true, true)]
    [InlineData("[fe80::1%eth0]:8503", true, true)]
    [InlineData("fd00::1:8503", false, true)]
    [InlineData("[[fd00::1]]:8503", false, false)]
    [InlineData("[]:8503", false, false)]
    [InlineData("a]:8503", false, false)]
    [InlineData("a:0", false, false)]
    [InlineData("a:+1", false, false)]
    [InlineData("a:65536", false, false)]
    [InlineData("8503", false, false)]
    [InlineData("", false, false)]
    public void Address_needs_a_host_and_a_port(string address, bool isTakenInToken, bool isTakenFromStream)
    {
        Assert.Equal(isTakenInToken, PeeringToken.Validate([address]) is null);
        Assert.Equal(isTakenFromStream, ImportRules.ValidateAddresses([address]) is null);
    }

    private void Write(Action<StateTransaction> change)
    {
        using var transaction = _store.Begin(++_index);
        change(transaction);
        transaction.Commit();
    }
}
