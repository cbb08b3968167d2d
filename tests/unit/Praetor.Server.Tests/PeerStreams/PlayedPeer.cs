using Google.Protobuf;
using Praetor.Grpc.Messages;
using Praetor.Grpc.Protos;
using Praetor.Model.Catalog;
using Praetor.Model.Peerings;
using Praetor.Model.PeerStreams;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.Server.Tests.Running;
using Praetor.ServerCalls;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Metrics;
using Praetor.TestKit.Peers;
using Praetor.TestKit.Simulation;
using CheckServiceNode = Praetor.Model.Catalog.CheckServiceNode;

namespace Praetor.Server.Tests.PeerStreams;

/// <summary>
/// A whole server in a simulated world, and its peer, which the test plays in either role. Each message is encoded and
/// decoded on its way.
/// </summary>
internal sealed class PlayedPeer(SimWorld world) : IPeerDialer
{
    private MemoryPeerCall? _stream;

    /// <summary>The server's name for the peer.</summary>
    public string Name { get; private set; } = "b";

    public RunningServer Server { get; private set; } = null!; // Set before a test runs.

    public LogRecorder Log { get; } = new();

    public Measurements Meters { get; } = new();

    /// <summary>What the server has sent on the present stream, with its end.</summary>
    public List<PeerMessage> Received { get; private set; } = [];

    /// <summary>The addresses that the server has dialed.</summary>
    public List<string> Dialed { get; } = [];

    /// <summary>How a dialed address responds at once; null to take the stream.</summary>
    public Func<string, CallStatus?> Rejection { get; set; } = static _ => null;

    /// <summary>Opens streams for the peering that was made last.</summary>
    public PeerOpen Opening { get; private set; } = new() { PeerId = "", Secret = "" };

    public TimeSpan Now => world.Now;

    public CallStatus? End => (Received.LastOrDefault() as PeerStreamEnd)?.Status;

    public static void Run(Func<PlayedPeer, Task> test, string datacenter = "dc1", string cluster = "")
    {
        var world = new SimWorld(seed: 1);
        var settings = RunningServer.Settings with
        {
            Datacenter = datacenter,
            HasGrpcTls = true,
            CA = new() { Provider = "consul", ClusterID = cluster },
        };
        world.Run(
            async () =>
            {
                var peer = new PlayedPeer(world);
                await using var server = peer.Server = await RunningServer.StartAsync(
                    world,
                    settings,
                    peer,
                    peer.Log,
                    peer.Meters
                );
                await peer.PassAsync(seconds: 3);
                await test(peer);
            },
            limit: TimeSpan.FromHours(1)
        );
    }

    public static PeerMessage Decode(byte[] bytes) => ReplicationMessage.Parser.ParseFrom(bytes).ToRecord();

    public static byte[] Encode(PeerMessage message) => message.ToMessage().ToByteArray();

    /// <summary>A millisecond is enough for all that does not wait for a timer.</summary>
    public Task PassAsync(double seconds = 0.001) => Task.Delay(TimeSpan.FromSeconds(seconds), world);

    /// <summary>The server makes a token, and the test exchanges its secret.</summary>
    public async Task BeAcceptedAsync()
    {
        var made = await Server.CallAsync(PeeringMethods.GenerateToken, new() { PeerName = Name });
        var token = PeeringToken.Decode(made.PeeringToken).Value;
        var call = new ExchangeSecretCall { PeerID = token.PeerID, EstablishmentSecret = token.EstablishmentSecret };
        var exchanged = await Server.CallAsync(PeeringMethods.ExchangeSecret, call);
        Opening = new() { PeerId = token.PeerID, Secret = exchanged.StreamSecret };
    }

    /// <summary>The server uses a token of the test, and dials.</summary>
    public async Task BeDialedAsync(string name, PeerOpen expected, params string[] addresses)
    {
        (Name, Opening) = (name, expected);
        var token = new PeeringToken
        {
            ServerAddresses = addresses,
            ServerName = "server.peer",
            PeerID = expected.PeerId,
        };
        await Server.CallAsync(PeeringMethods.Establish, new() { PeerName = name, PeeringToken = token.Encode() });
        await PassAsync();
    }

    /// <summary>Opens a stream at the server, and leaves an earlier one open.</summary>
    public async Task DialAsync(params PeerMessage[] messages)
    {
        var (dialer, acceptor) = Pair();
        _ = ServeAsync();
        Take(dialer);
        await SendAsync(messages);

        async Task ServeAsync() =>
            acceptor.Close(await Server.PeerAcceptor.ServeAsync(acceptor, CancellationToken.None));
    }

    /// <summary>Makes a peering, opens its stream and subscribes to everything.</summary>
    public async Task ConnectAsync()
    {
        await BeAcceptedAsync();
        await DialAsync(
            Opening,
            new PeerRequest(ResourceUrls.Instances),
            new PeerRequest(ResourceUrls.Names),
            new PeerRequest(ResourceUrls.Roots)
        );
        await PassAsync(seconds: 1);
    }

    public async Task CloseAsync()
    {
        _stream?.Close(new(CallCode.Unavailable, "closed by the test"));
        await PassAsync(seconds: 1);
    }

    public async Task SendAsync(params IEnumerable<PeerMessage> messages)
    {
        foreach (var message in messages)
        {
            await _stream!.SendAsync(message, CancellationToken.None); // A test opens a stream first.
        }

        await PassAsync();
    }

    /// <summary>Sends a resource, and waits for the response.</summary>
    /// <returns>The text of a NACK; null for an ACK.</returns>
    public async Task<string?> OfferAsync(string id, PeerResource resource)
    {
        var url = resource switch
        {
            InstancesResource => ResourceUrls.Instances,
            NamesResource => ResourceUrls.Names,
            RootsResource => ResourceUrls.Roots,
            _ => ResourceUrls.Addresses,
        };
        var nonce = $"n{Received.Count}";
        await SendAsync(
            new PeerResponse
            {
                Url = url,
                Id = id,
                Nonce = nonce,
                Resource = resource,
            }
        );
        while (FindResponse() is null)
        {
            await PassAsync(seconds: End is null ? 0.01 : throw new InvalidOperationException($"ended: {End}"));
        }

        return FindResponse()?.Error?.Text;

        PeerRequest? FindResponse() => Received.OfType<PeerRequest>().LastOrDefault(it => it.Nonce == nonce);
    }

    public async Task<PeeringDetails> PeeringAsync() =>
        (await Server.CallAsync(PeeringMethods.Read, new() { Name = Name })).Peering ?? PeeringDetails.Empty;

    /// <summary>The instances of a service that the server has from the peer, or with an empty name its own.</summary>
    public async Task<IReadOnlyList<CheckServiceNode>> InstancesAsync(string service, string? from = null) =>
        (
            await Server.CallAsync(
                HealthMethods.ServiceNodes,
                new ServiceSpecificRequest { ServiceName = service, PeerName = from ?? Name }
            )
        ).Nodes
        ?? [];

    public ValueTask<(string? Secret, CallStatus Status)> ExchangeSecretAsync(
        PeerTarget target,
        string peerId,
        string establishmentSecret,
        CancellationToken cancellationToken
    ) => new((Opening.Secret, CallStatus.Ok));

    public IDialedCall Open(PeerTarget target)
    {
        var (dialer, acceptor) = Pair();
        Dialed.Add(target.Address);
        Take(acceptor);
        if (Rejection(target.Address) is { } status)
        {
            acceptor.Close(status);
        }

        return dialer;
    }

    private static (MemoryPeerCall.Dialed, MemoryPeerCall) Pair() =>
        MemoryPeerCall.Pair(static (message, _) => new(Decode(Encode(message))));

    private void Take(MemoryPeerCall stream)
    {
        _stream = stream;
        _ = ReadAsync(Received = []);

        async Task ReadAsync(List<PeerMessage> into)
        {
            while (into is not [.., PeerStreamEnd])
            {
                into.Add(await stream.ReadAsync(CancellationToken.None));
            }
        }
    }
}
