using Praetor.Acl.Authorizer;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Gateways;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.Server.Mesh;
using Praetor.Server.Subscriptions;
using Praetor.Server.Tests.Running;
using Praetor.State;
using Praetor.TestKit;
using Xunit;

namespace Praetor.Server.Tests.Commands;

/// <summary>
/// Goal: no entry and no registration stops a server, and what is derived from them does not depend on how the state
/// came about. Method: random writes over a few names, valid or not, go through the state machine, with subscribers and
/// the controller. After each, a subscriber's instances must be those of a query. At the end a restored snapshot must
/// have the same bytes and give the same responses.
/// </summary>
public sealed class RandomMeshTests
{
    private static readonly int Seeds = Effort.IsFull ? 300 : 6;
    private static readonly string[] Names = ["a", "b", "c", "*", "consul", ""];
    private static readonly string[] Kinds =
    [
        "",
        "",
        "connect-proxy",
        "terminating-gateway",
        "ingress-gateway",
        "api-gateway",
        "mesh-gateway",
    ];

    // Each ? becomes a random name.
    private static readonly (string Kind, string Fields)[] Entries =
    [
        ("service-defaults", "'Protocol':'http'"),
        ("service-defaults", "'Destination':{'Addresses':['?']}"),
        ("service-router", "'Routes':[null,{'Destination':{'Service':'?'}}]"),
        (
            "service-splitter",
            "'Splits':[{'Service':'?','RequestHeaders':{}},{'Service':'?','RequestHeaders':{'Add':{'?':'?'}}}]"
        ),
        ("service-resolver", "'Redirect':{'Service':'?'}"),
        ("service-resolver", "'Failover':{'?':{'Targets':[{'Service':'?','Peer':'?'}]}}"),
        ("service-intentions", "'Sources':[{'Name':'?','Action':'allow'},{'Name':'?','Peer':'?'}]"),
        ("terminating-gateway", "'Services':[{'Name':'?'},{'Name':'?'}]"),
        ("terminating-gateway", "'Services':[{'Name':'*'}]"),
        ("ingress-gateway", "'Listeners':[{'Protocol':'http','Services':[{'Name':'?'}]},null]"),
        ("api-gateway", "'Listeners':[{'Name':'?','Protocol':'http','Hostname':'?'},{'Name':'?','Protocol':'tcp'}]"),
        ("api-gateway", "'Listeners':[{'Name':'?','TLS':{'Certificates':[{'Kind':'?','Name':'?'}]}}]"),
        ("http-route", "'Parents':[{'Name':'?','SectionName':'?'},{'Name':'?'}],'Rules':[{'Services':[{'Name':'?'}]}]"),
        ("tcp-route", "'Parents':[{'Name':'?'},{'Name':'?'}],'Services':[{'Name':'?'}]"),
        ("exported-services", "'Services':[{'Name':'?','Consumers':[{'Peer':'?'}]}]"),
    ];

    [Fact]
    public async Task Subscribers_and_snapshots_match_the_state_after_random_mesh_changes()
    {
        foreach (var seed in TestSeeds.Range(0, Seeds))
        {
            await RunAsync(seed);
        }
    }

    /// <summary>
    /// Bug: subscribers lost a proxy that was registered again with the same ID under another name, because its removal
    /// came last.
    /// </summary>
    [Fact]
    public Task Renamed_proxy_stays_among_the_instances_of_its_destination() => RunAsync(seed: 8);

    private static async Task RunAsync(int seed)
    {
        var random = new Random(seed);
        var store = new StateStore();
        var feeds = new ServiceFeeds(store, memoryBytes: 2L << 30, TimeProvider.System);
        var index = 0UL;
        var machine = ConsulLogTests.Machine(store);
        store.ObserveInstances(feeds);
        var (cursor, followed) = (
            feeds.Enter(new FeedSubject(IsConnect: true, ServiceKey.Local("a"))),
            new SortedSet<string>(StringComparer.Ordinal)
        );
        Apply(Command.Encode(MessageType.SystemMetadata, Fact("virtual-ips")));
        Apply(Command.Encode(MessageType.SystemMetadata, Fact("virtual-ips-term-gateway")));
        for (var step = 0; step < 150; step++)
        {
            Apply(NextCommand(random));
            ApiGatewayPlan
                .Changes(store.View().EntrySet(null).Value, GoTime.Zero)
                .ForEach(change => Apply(Command.Encode(MessageType.ConfigEntry, change)));
            while (
                cursor.Position is { Next.IsCompleted: true } position
                && await position.Next is var next
                && cursor.TryMoveTo(next)
            )
            {
                position
                    .NextChanges.ToList()
                    .ForEach(it =>
                        _ = it.IsGone ? followed.Remove(GetId(it.Instance)) : followed.Add(GetId(it.Instance))
                    );
            }

            var queried = new SortedSet<string>(
                store.View().CheckConnectServiceNodes(null, ServiceKey.Local("a")).Value.Select(GetId),
                StringComparer.Ordinal
            );
            Assert.Equal((seed, step, string.Join(' ', queried)), (seed, step, string.Join(' ', followed)));
        }

        var (saved, restored) = (ConsulState.Save(store, index), new StateStore());
        using var content = new MemoryStream(saved);
        ConsulLogTests.Machine(restored).Restore(content, default);
        Assert.Equal(ConsulState.Records(saved), ConsulState.Records(ConsulState.Save(restored, index)));
        Assert.Equal(QueryAll(store), QueryAll(restored));

        void Apply(ReadOnlyMemory<byte> command) =>
            machine.ApplyAlone(ConsulLogTests.Entry(++index, command.ToArray()));
    }

    private static SystemMetadataRequest Fact(string key) =>
        new()
        {
            Op = "upsert",
            Entry = new() { Key = key, Value = "true" },
        };

    private static string GetId(CheckServiceNode instance) => instance.Service?.ID ?? "";

    private static ReadOnlyMemory<byte> NextCommand(Random random)
    {
        var (kind, fields) = Entries[random.Next(Entries.Length)];
        var entry = MeshCalls.Entry(
            kind,
            Name(),
            string.Concat(fields.Select(letter => letter == '?' ? Name() : $"{letter}"))
        );
        var id = $"i{random.Next(6)}";
        var ofKind = Kinds[random.Next(Kinds.Length)];
        var service = new NodeService
        {
            ID = id,
            Service = Names[random.Next(3)],
            Kind = ofKind,
            Connect = new() { Native = ofKind.Length == 0 && random.Next(3) == 0 },
            Proxy = new()
            {
                DestinationServiceName = Name(),
                Mode = random.Next(2) == 0 ? "transparent" : "",
                Upstreams = [new() { DestinationName = Name() }],
            },
        };
        return random.Next(8) switch
        {
            < 3 => Command.Encode(MessageType.ConfigEntry, new ConfigEntryRequest(entry, ConfigEntryOp.Upsert)),
            3 => Command.Encode(MessageType.ConfigEntry, new ConfigEntryRequest(entry, ConfigEntryOp.Delete)),
            4 => Command.Encode(MessageType.Deregister, new DeregisterRequest { Node = "n", ServiceID = id }),
            _ => Command.Encode(
                MessageType.Register,
                new RegisterRequest
                {
                    Node = "n",
                    Address = "10.0.0.1",
                    Service = service,
                }
            ),
        };

        string Name() => Names[random.Next(Names.Length)];
    }

    private static List<byte[]> QueryAll(StateStore store) =>
        [
            .. from name in Names
            from kind in (string[])["", "ingress-gateway", "api-gateway"]
            select WireRecords.Encode(
                new Topology(store.View(), null, name, allowsByDefault: true).Neighbours(
                    kind,
                    Authorizer.ManageAll
                ) with
                {
                    Index = 0,
                }
            ),
        ];
}
