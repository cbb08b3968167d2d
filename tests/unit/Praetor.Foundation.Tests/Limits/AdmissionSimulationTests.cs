using System.Net;
using Praetor.Foundation.Limits;
using Praetor.TestKit;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

/// <summary>
/// Runs the memory account, the connection budget and the memory pressure together, on one thread. Anonymous clients,
/// invented tokens and busy tokens open and end requests at random, while the state and the heap grow and shrink. After
/// each step, a lock holder renews its session. The slots need the thread pool, so <see cref="FairQueueTests"/> covers
/// them instead.
/// </summary>
public sealed class AdmissionSimulationTests
{
    private const long HeapBytes = 40 << 20;
    private const int Steps = 20_000;

    private static readonly RequestKind[] Kinds = Enum.GetValues<RequestKind>();

    private readonly FairQueue _queue = new(processors: 1, new MemoryAccount(HeapBytes, HeapBytes), new TimerClock())
    {
        Identify = static (token, address) =>
            token switch
            {
                "" => ClientId.FromAddress(address, ClientLevel.Anonymous),
                "invented" => ClientId.FromAddress(address),
                _ => ClientId.FromToken(token),
            },
    };

    // Each action ends one open request, claim or connection. Calling it again does nothing.
    private readonly List<Action> _open = [];
    private int _rejectedCount;
    private int _closedCount;

    public static TheoryData<int> Seeds => [.. TestSeeds.Range(1, 10)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Session_renewals_survive_and_all_leases_return(int seed)
    {
        var random = new Random(seed);
        using var connection = _queue.Connections.Open(static () => Assert.Fail("The holder's connection was closed."));
        for (var step = 0; step < Steps; step++)
        {
            Step(random);
            await RenewAsync(connection);
            Assert.InRange(_queue.Connections.Held, 0, _queue.Memory.GetConnectionsLimit());
        }

        _open.ForEach(static end => end());

        Assert.True(_rejectedCount > 0 && _closedCount > 0, "The load reaches the limits.");
        Assert.Equal(0, _queue.Memory.Leased);
        Assert.Equal(0, _queue.Memory.Buffers.Held + _queue.Memory.AnonymousBuffers.Held + _queue.Connections.Held);
        Assert.All(_queue.Clients, static it => Assert.Equal(0, it.OpenCount));
        Assert.Equal(
            CountReserves(
                new FairQueue(1, new MemoryAccount(HeapBytes, 0), new TimerClock()) { Identify = _queue.Identify }
            ),
            CountReserves(_queue)
        );
    }

    private void Step(Random random)
    {
        var token = random.GetItems(["", "", "invented", "a", "b", "c"], 1)[0];
        var client = _queue.GetClient(token, new IPAddress(random.Next(200)));
        switch (random.Next(100))
        {
            case < 50:
                OpenRequest(client, Kinds[random.Next(Kinds.Length)], random.Next(1, 10) * MemoryCosts.Request);
                break;
            case < 60:
                OpenConnection(random.Next(1 << random.Next(24)));
                break;
            case < 65:
                var claim = client.NewClaim(bytesFree: 0);
                claim.TryResize(random.Next(1 << 20));
                _open.Add(claim.Dispose);
                break;
            case < 98 when _open.Count > 0:
                var index = random.Next(_open.Count);
                _open[index]();
                _open.RemoveAt(index);
                break;
            case 98:
                _queue.Rebalance(random.NextInt64(MemoryShares.State.ToBytes(HeapBytes)), restoringBytes: 0);
                break;
            default:
                _queue.Pressure.Update(random.NextDouble(), _queue.Clients);
                break;
        }
    }

    private void OpenRequest(QueueClient client, RequestKind kind, long bytes)
    {
        if (_queue.Pressure.Sheds(client, kind) || client.TryLease(kind, bytes) is not { } lease)
        {
            _rejectedCount++;
            return;
        }

        var hasEnded = false;
        QueueClient.OpenRequest open = default;
        open = kind.MayBeClosed ? client.Open(End, kind == RequestKind.LockQuery) : default;
        _open.Add(End);

        void End()
        {
            if (!hasEnded)
            {
                hasEnded = true;
                open.Dispose();
                lease.Dispose();
            }
        }
    }

    private void OpenConnection(long bytes)
    {
        var charge = _queue.Connections.Open(() => _closedCount++);
        charge.Add(bytes);
        _open.Add(charge.Dispose);
    }

    private async Task RenewAsync(ConnectionCharge connection)
    {
        var holder = _queue.GetClient("holder", IPAddress.Loopback);
        connection.Add(MemoryCosts.Http2Stream);
        using (var lease = holder.TryLease(RequestKind.Exempt))
        {
            Assert.NotNull(lease);
            Assert.Null(await holder.AdmitAsync(RequestKind.Exempt));
        }

        connection.Add(-MemoryCosts.Http2Stream);
    }

    /// <summary>Counts the free places of all reserves, with requests that do not fit into the account.</summary>
    private static int CountReserves(FairQueue queue) =>
        (
            from n in Enumerable.Range(0, 100)
            from token in (string[])["invented", $"token {n}"]
            from kind in Kinds
            select queue.GetClient(token, new IPAddress(n)).TryLease(kind, HeapBytes)
        ).Count(static it => it is not null);
}
