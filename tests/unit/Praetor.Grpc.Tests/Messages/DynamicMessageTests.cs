using Google.Protobuf;
using Praetor.Foundation.Wire;
using Praetor.Grpc.Messages;
using Xunit;

namespace Praetor.Grpc.Tests.Messages;

public sealed class DynamicMessageTests
{
    [Fact]
    public void Deepest_stored_configuration_reaches_a_subscriber()
    {
        var config = Nested(1000);
        object? read = null;
        // A debug build takes almost 2 MiB, twice as much as an optimized one.
        var thread = new Thread(() => read = Record.Exception(Send) ?? read, maxStackSize: 3 * 1024 * 1024);
        thread.Start();
        thread.Join();

        Assert.True(ContentEquality.Dynamic(config, read), (read as Exception)?.Message);

        void Send() => read = DynamicMessage.ToMap(DynamicMessage.ToBytes(config));
    }

    [Fact]
    public void Configuration_that_no_server_can_have_stored_is_rejected()
    {
        Exception? rejection = null;
        var thread = new Thread(
            () => rejection = Record.Exception(() => DynamicMessage.ToMap(DynamicMessage.ToBytes(Nested(1100)))),
            maxStackSize: 4 * 1024 * 1024
        );
        thread.Start();
        thread.Join();

        Assert.IsType<InvalidProtocolBufferException>(rejection);
    }

    private static Dictionary<string, object?> Nested(int depth) =>
        new() { ["a"] = depth == 1 ? "end" : Nested(depth - 1) };
}
