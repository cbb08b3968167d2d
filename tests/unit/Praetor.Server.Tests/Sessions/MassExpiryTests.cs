using Praetor.Model.Sessions;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Simulation;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Server.Tests.Sessions;

/// <summary>
/// Goal: sessions that expire together are destroyed together, and renewals meanwhile get true responses. Method: a
/// whole server in simulated time, with a slow disk and more sessions than one round destroys.
/// </summary>
public sealed class MassExpiryTests
{
    private const int Count = 1500;

    // Twice the time to live. The timers start with the leader's next round, up to a second after the sessions were
    // created.
    private static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(20);

    private readonly SimWorld _world = new(seed: 1);
    private readonly SimDisk _disk;

    public MassExpiryTests() => _disk = new SimDisk(_world.Random, _world) { SyncTakes = TimeSpan.FromMilliseconds(5) };

    /// <summary>The leader destroyed one session after another, each with a sync of its own.</summary>
    [Fact]
    public void Sessions_that_expire_together_share_syncs() =>
        Run(
            async (server, _) =>
            {
                var before = _disk.Syncs;
                await Task.Delay(2 * Lifetime, _world);

                Assert.Empty(await ListAsync(server));
                Assert.InRange(_disk.Syncs - before, 1, Count / 10);
            }
        );

    /// <summary>
    /// The leader confirmed the renewal of a session that it had decided to destroy, and then destroyed it.
    /// </summary>
    [Fact]
    public void Exactly_the_sessions_whose_renewal_was_confirmed_remain() =>
        Run(
            async (server, sessions) =>
            {
                // One renewal each millisecond, from before the expiry until after it.
                await Task.Delay(Lifetime - TimeSpan.FromMilliseconds(200), _world);
                var renewals = new List<Task<IndexedSessions>>();
                foreach (var id in sessions)
                {
                    var request = new SessionSpecificRequest { SessionID = id };
                    renewals.Add(server.CallAsync(SessionMethods.Renew, request));
                    await Task.Delay(TimeSpan.FromMilliseconds(1), _world);
                }

                var confirmed = (await Task.WhenAll(renewals))
                    .SelectMany(ListIds)
                    .Order(StringComparer.Ordinal)
                    .ToList();
                await Task.Delay(Lifetime / 2, _world);

                Assert.InRange(confirmed.Count, 1, Count - 1);
                Assert.Equal(confirmed, await ListAsync(server));
            }
        );

    private void Run(Func<RunningServer, string[], Task> test) =>
        _world.Run(
            async () =>
            {
                await using var server = await RunningServer.StartAsync(_world, _disk);
                await server.RegisterAsync("n", "web");
                var request = new SessionRequest
                {
                    Op = SessionOp.Create,
                    Session = new Session { Node = "n", Ttl = "10s" },
                };
                var created = Enumerable.Range(0, Count).Select(_ => server.CallAsync(SessionMethods.Apply, request));
                await test(server, await Task.WhenAll(created));
            },
            limit: TimeSpan.FromMinutes(2)
        );

    private static async Task<IEnumerable<string>> ListAsync(RunningServer server) =>
        ListIds(await server.CallAsync(SessionMethods.List, new SessionSpecificRequest()));

    private static IEnumerable<string> ListIds(IndexedSessions reply) =>
        (reply.Sessions ?? []).Select(static it => it.ID);
}
