using Praetor.Model.Mesh;
using Praetor.Simulation.Servers;
using Praetor.TestKit.Signing;
using Xunit;
using static Praetor.Simulation.Servers.MeshClient;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>
/// Goal: whenever a leader is lost during a rotation, both datacenters end up signing under one active root that the
/// first root trusts. Method: two simulated datacenters. A leader crashes after 0, 1, 2 and so on of its entries for a
/// rotation have reached the log.
/// </summary>
public sealed class CAFailoverTests
{
    // The longest change, a rotation in the primary datacenter, has so many entries.
    private const int EntriesMax = 6;

    private readonly ServerWorld _world = new(seed: 1, datacenters: 2)
    {
        Measurements = new(),
        Configure = static settings => settings with { PrimaryDatacenter = "dc1", CA = BuiltIn(256) },
    };

    private MeshClient Mesh => new(_world);

    [Theory]
    [InlineData("dc1", EntriesMax)]
    [InlineData("dc2", 2)]
    public void Leader_may_be_lost_at_each_step_of_a_rotation(string datacenter, int steps) =>
        _world.Run(async () =>
        {
            foreach (var slot in _world.Slots)
            {
                await slot.StartAsync();
            }

            // All steps take seconds, so the fast run tries only the one before the last.
            foreach (var step in Effort.IsFull ? Enumerable.Range(0, steps + 1) : [steps - 1])
            {
                var before = await Mesh.AgreedRootAsync();
                var leader = _world.FindLeader(datacenter)!; // It has just signed.
                var server = leader.Running!.Server; // A leader runs.
                var crashAt = server.Raft.LastLog.Value + (ulong)step;
                var request = new CARequest { Config = new(BuiltIn(before.PrivateKeyBits == 256 ? 384 : 256)) };
                _ = _world
                    .FindLeader("dc1")!
                    .Running!.CallAsync(CAMethods.ConfigurationSet, request, CancellationToken.None); // Likewise.
                while (server.Raft.LastLog.Value < crashAt)
                {
                    await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(1));
                }

                await leader.CrashAsync(losesPower: true);
                await leader.StartAsync();

                var after = await Mesh.AgreedRootAsync();
                var trusted = after.ID == before.ID ? after.RootCert : after.IntermediateCerts?[0];
                Assert.Null(_world.Issuer.ValidateChain(trusted ?? "", before.RootCert, _world.Time.GetUtcNow()));
            }
        });

    /// <summary>
    /// The leader is cut off from Vault at its first request, at its second and so on, and then crashes.
    /// </summary>
    [Fact]
    public void Vault_CA_rotation_survives_a_leader_crash_at_any_Vault_request() =>
        _world.Run(async () =>
        {
            var vault = new SimulatedVault(_world.Issuer, _world.Time);
            _world.Web.Respond = vault.Respond;
            foreach (var slot in _world.Slots)
            {
                await slot.StartAsync();
            }

            await Mesh.AgreedRootAsync();
            Assert.True(await Mesh.TryConfigureAsync("dc1", Vault("root", "dc1")));
            Assert.True(await Mesh.TryConfigureAsync("dc2", Vault("root", "dc2")));
            // The last step loses the response to the request that makes the new intermediate sign.
            for (var (step, isDone) = (Effort.IsFull ? 0 : int.MaxValue, false); !isDone; step++)
            {
                var (before, leader, left) = (await Mesh.AgreedRootAsync(), _world.FindLeader("dc1")!, step); // It has just signed.
                _world.Web.Respond = call =>
                {
                    var response = left >= 0 ? vault.Respond(call) : null;
                    isDone |= left >= 0 && call.Url.AbsolutePath == "/v1/dc1/config/issuers";
                    left = isDone ? -1 : left - 1;
                    return left >= 0 ? response! : throw new IOException("Connection reset");
                };
                Assert.False(await Mesh.TryConfigureAsync("dc1", Vault($"root-{step}", "dc1")));
                await leader.CrashAsync(losesPower: true);
                _world.Web.Respond = vault.Respond;
                await leader.StartAsync();

                Assert.Equal(before.ID, (await Mesh.AgreedRootAsync()).ID);
            }
        });

    [Fact]
    public void Secondary_renews_its_intermediate_after_half_its_lifetime_and_reports_the_expiry_metric() =>
        _world.Run(async () =>
        {
            foreach (var slot in _world.Slots)
            {
                await slot.StartAsync();
            }

            await Mesh.AgreedRootAsync();
            // Its life begins a minute before it is signed.
            var settings = new SortedList<string, object?>
            {
                ["IntermediateCertTTL"] = "150s",
                ["SkipValidate"] = true,
                ["PrivateKeyBits"] = 384L,
            };
            Assert.True(await Mesh.TryConfigureAsync("dc1", BuiltIn(384) with { Config = settings }));
            await Mesh.AgreedRootAsync();
            var first = (await Mesh.SigningRootAsync("dc2"))?.SigningKeyID;

            await _world.Pools.PassAsync(TimeSpan.FromSeconds(70));

            Assert.NotEqual(first, Assert.IsType<CARoot>(await Mesh.SigningRootAsync("dc2")).SigningKeyID);
            var (roots, signers) = (Gauges("mesh.active-root-ca.expiry"), Gauges("mesh.active-signing-ca.expiry"));
            Assert.Equal(6, roots.Count(static seconds => seconds > TimeSpan.FromDays(3649).TotalSeconds));
            Assert.Equal(3, signers.Count(static seconds => seconds is > 0 and < 150));
        });

    [Fact]
    public void New_key_in_a_secondary_datacenter_replaces_its_intermediate_certificate() =>
        _world.Run(async () =>
        {
            foreach (var slot in _world.Slots)
            {
                await slot.StartAsync();
            }

            await Mesh.AgreedRootAsync();
            var before = Assert.IsType<CARoot>(await Mesh.SigningRootAsync("dc2"));

            Assert.True(await Mesh.TryConfigureAsync("dc2", BuiltIn(384)));

            var after = Assert.IsType<CARoot>(await Mesh.SigningRootAsync("dc2"));
            Assert.NotEqual(
                Assert.Single(before.IntermediateCerts ?? []),
                Assert.Single(after.IntermediateCerts ?? [])
            );
        });

    private IReadOnlyList<double> Gauges(string name) => _world.Measurements?.Gauges(name) ?? [];
}
