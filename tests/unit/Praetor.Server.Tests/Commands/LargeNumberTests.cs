using Praetor.Model.Encoded;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Commands;

public sealed class LargeNumberTests
{
    /// <summary>
    /// Consul stores any number of 64 bits that a client sends. Such an entry ended the server at every start.
    /// </summary>
    [Fact]
    public void Numbers_beyond_32_bits_are_applied()
    {
        const ulong Large = 5_000_000_000;
        var store = new StateStore();
        var machine = ConsulLogTests.Machine(store);
        var empty = EncodedRecord.Empty;
        var registration = empty
            .With("Node"u8, "n")
            .WithEncoded("Service"u8, empty.With("ID"u8, "w").With("Service"u8, "w").With("Port"u8, Large).Encoded)
            .WithEncoded(
                "Check"u8,
                empty
                    .With("CheckID"u8, "c")
                    .WithEncoded("Definition"u8, empty.With("OutputMaxSize"u8, Large).Encoded)
                    .Encoded
            );
        var autopilot = empty.WithEncoded("Config"u8, empty.With("MinQuorum"u8, Large).Encoded);

        machine.ApplyAlone(ConsulLogTests.Entry(1, [(byte)MessageType.Register, .. registration.Encoded]));

        Assert.Equal(int.MaxValue, store.View().FindService("n", "w", peer: "")?.Port);
        Assert.Equal(Large, store.View().FindCheck("n", "c", peer: "")?.Definition.OutputMaxSize);
        Assert.Equal(
            CommandResult.Done,
            machine.ApplyAlone(ConsulLogTests.Entry(2, [(byte)MessageType.Autopilot, .. autopilot.Encoded]))
        );
    }
}
