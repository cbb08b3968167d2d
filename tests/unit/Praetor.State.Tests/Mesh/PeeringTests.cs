using Praetor.Model.Protos;
using Xunit;

namespace Praetor.State.Tests.Mesh;

/// <summary>The writes of peerings that Consul's servers reject or ignore when they apply them.</summary>
public sealed class PeeringTests
{
    private static readonly Peering Accepting = new() { Id = "1", Name = "far" };

    private static readonly Peering Deleting = new(Accepting)
    {
        DeletedAt = new() { Seconds = 1_800_000_000 },
        State = PeeringState.Deleting,
    };

    private readonly StateStoreTesting _state = new();

    [Fact]
    public void Active_peering_cannot_change_its_ID_or_dialing_mode_or_be_deleted_directly()
    {
        Assert.True(Set(Accepting).IsDone);
        Assert.Equal(
            "A peering already exists with the name \"far\" and a different ID \"1\"",
            Set(new(Accepting) { Id = "2" }).Rejection
        );
        Assert.Equal(
            "Cannot switch peering dialing mode from false to true",
            Set(new(Accepting) { PeerServerAddresses = { "10.0.0.1:8503" } }).Rejection
        );
        Assert.Equal(
            "cannot delete a peering without first marking for deletion",
            _state.Apply(it => it.DeletePeering("far")).Rejection
        );
    }

    [Fact]
    public void Peering_that_is_being_deleted_rejects_writes()
    {
        Assert.Equal("cannot create a new peering marked for deletion", Set(Deleting).Rejection);
        Set(Accepting);
        Assert.True(Set(Deleting).IsDone);
        Assert.Equal(WriteOutcome.NotDone, Set(Deleting));
        Assert.Equal("cannot write to peering that is marked for deletion", Set(Accepting).Rejection);
    }

    [Fact]
    public void Write_that_omits_State_and_Remote_keeps_their_stored_values()
    {
        var whole = new Peering(Accepting)
        {
            State = PeeringState.Establishing,
            Remote = new() { Datacenter = "dc2" },
        };
        var other = new StateStoreTesting();
        other.Apply(it => it.SetPeering(whole));
        other.Apply(it => it.SetPeering(whole));

        Set(whole);
        Set(Accepting);

        Assert.Equal(other.Now.Hash(), _state.Now.Hash());
    }

    private WriteOutcome Set(Peering peering) => _state.Apply(it => it.SetPeering(peering));
}
