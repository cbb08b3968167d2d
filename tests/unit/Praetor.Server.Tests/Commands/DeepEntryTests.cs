using System.Buffers;
using System.Text.Json;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Json;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Commands;

/// <summary>Bug: an entry of more than 64 levels, which a leader of Consul may commit, stopped the server.</summary>
public sealed class DeepEntryTests
{
    private const int Depth = 1000;

    [Fact]
    public void Deep_registration_is_applied_kept_and_served() =>
        OnSmallStack(static () =>
        {
            var request = Registration(Depth);
            var view = ApplyAndRestore(Command.Encode(MessageType.Register, request));
            var service = view.NodeServicesByNameOrId(null, "n", peer: "").Value!.Services!["p"];

            Assert.True(ContentEquality.Dynamic(request.Service!.Proxy.Config, service.Proxy.Config));
            Assert.Equal(Depth, Levels(GoJson.Encode(service, GoJson.Compact)));
        });

    /// <summary>
    /// The only record that contains itself; its codec has larger stack frames than that of free configuration.
    /// </summary>
    [Fact]
    public void Deeply_nested_sidecar_definitions_do_not_overflow_the_stack() =>
        OnSmallStack(static () =>
        {
            var connect = Enumerable
                .Range(0, Depth / 2)
                .Aggregate(
                    new ServiceConnect(),
                    static (inner, _) => new() { SidecarService = new() { Connect = inner } }
                );
            var bytes = WireRecords.Encode(connect);
            Assert.Equal(bytes, WireRecords.Encode(WireRecords.Decode<ServiceConnect>(bytes)));
        });

    [Theory]
    [InlineData(ConfigEntryKinds.ProxyDefaults)]
    [InlineData("mesh")]
    public void Deep_config_entry_is_applied_kept_and_served(string kind) =>
        OnSmallStack(() =>
        {
            var request = Entry(kind, Depth);
            var view = ApplyAndRestore(Command.Encode(MessageType.ConfigEntry, request));
            var entry = view.ConfigEntry(null, kind, request.Entry.Name).Value!;
            var output = new ArrayBufferWriter<byte>();
            using var json = new Utf8JsonWriter(output, GoJson.Compact);
            entry.WriteJson(json);
            json.Flush();

            Assert.Equal(Depth, Levels(output.WrittenSpan));
        });

    [Fact]
    public void RPC_requests_nested_deeper_than_64_levels_are_rejected()
    {
        AssertRejected(CatalogMethods.Register, WireRecords.Encode(Registration(65)));
        AssertRejected(ConfigEntryMethods.Apply, WireRecords.Encode(Entry("mesh", 65)));
        AssertRejected(ConfigEntryMethods.Apply, WireRecords.Encode(Entry(ConfigEntryKinds.ProxyDefaults, 65)));

        // No server is needed: the request is rejected while it is decoded.
        static void AssertRejected<TRequest, TReply>(RpcMethod<TRequest, TReply> method, byte[] request) =>
            Assert.Contains(
                "nesting deeper than 64",
                Assert.Throws<WireFormatException>(() => method.DecodeRequest(request)).Message,
                StringComparison.Ordinal
            );
    }

    private static void OnSmallStack(Action test)
    {
        Exception? failure = null;
        var thread = new Thread(() => failure = Record.Exception(test), maxStackSize: 1536 * 1024);
        thread.Start();
        thread.Join();
        Assert.Null(failure);
    }

    private static StateView ApplyAndRestore(ReadOnlyMemory<byte> command)
    {
        var (store, restored) = (new StateStore(), new StateStore());
        ConsulLogTests.Machine(store).ApplyAlone(ConsulLogTests.Entry(1, command.ToArray()));
        var restore = restored.BeginRestore();
        restore.Read(ConsulState.Save(store, 1));
        restore.Commit();
        Assert.Equal(store.View().Hash(), restored.View().Hash());
        return restored.View();
    }

    private static RegisterRequest Registration(int depth) =>
        new()
        {
            Node = "n",
            Address = "10.0.0.1",
            Service = new()
            {
                ID = "p",
                Service = "p",
                Kind = "connect-proxy",
                Proxy = new() { DestinationServiceName = "web", Config = Nested(depth) },
            },
        };

    private static ConfigEntryRequest Entry(string kind, int depth)
    {
        var content = EncodedRecord.Decode(
            WireRecords.Encode(new ProxyDefaults { Name = "global", Config = Nested(depth) })
        );
        return new(new ConfigEntry(kind, content.With("OfNewerConsul"u8, 1)), ConfigEntryOp.Upsert);
    }

    private static Dictionary<string, object?> Nested(int depth) =>
        new() { ["level"] = depth == 1 ? "end" : Nested(depth - 1) };

    private static int Levels(ReadOnlySpan<byte> json) => json.Count("{\"level\":"u8);
}
