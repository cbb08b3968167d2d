using Praetor.Platform.Machine;
using Xunit;

namespace Praetor.Platform.Tests.Machine;

public sealed class MachineIdTests
{
    [Fact]
    public void Node_ID_is_the_beginning_of_the_hash_of_the_machine_ID() =>
        // printf 3d1219c7-c4c5-404a-aa1f-6d2a48adfda4 | sha512sum
        Assert.Equal(
            "333a158e-0d38-e425-ad6a-b7db4732c648",
            MachineId.ToNodeId("3d1219c7-c4c5-404a-aa1f-6d2a48adfda4")
        );

    [Fact]
    public void The_same_host_has_the_same_ID() => Assert.Equal(MachineId.Find(), MachineId.Find());
}
