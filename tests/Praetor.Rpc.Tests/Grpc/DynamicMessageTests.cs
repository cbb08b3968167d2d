using Praetor.Foundation.Wire;
using Praetor.Rpc.Grpc.Messages;
using Xunit;

namespace Praetor.Rpc.Tests.Grpc;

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

        void Send()
        {
            var writer = new ProtobufWriter();
            DynamicMessage.Write(writer, config);
            read = DynamicMessage.Read(new ProtobufMessage(writer.Written.Span));
        }
    }

    private static Dictionary<string, object?> Nested(int depth) =>
        new() { ["a"] = depth == 1 ? "end" : Nested(depth - 1) };
}
