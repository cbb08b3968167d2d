using Praetor.Foundation.Signing;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Simulation.Servers;
using Praetor.TestKit.Signing;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>
/// Goal: whenever a leader is lost during a rotation, both datacenters end up signing under one active root that the first root trusts.
/// Method: two simulated datacenters. A leader crashes after 0, 1, 2 and so on of its entries for a rotation have reached the log.
/// </summary>
public sealed class AuthorityFailoverTests
{
    // The longest change, a rotation in the primary datacenter, has so many entries.
    private const int EntriesMax = 6;

    private readonly ServerWorld _world = new(seed: 1, datacenters: 2)
    {
        Measurements = new(),
        Configure = static settings => settings with { PrimaryDatacenter = "dc1", Authority = Config(256) },
    };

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
                var before = await AgreedRootAsync();
                var leader = LeaderOf(datacenter)!; // It has just signed.
                var server = leader.Running!.Server; // A leader runs.
                var crashAt = server.Raft.LastLog.Value + (ulong)step;
                var request = new CARequest { Config = new(Config(before.PrivateKeyBits == 256 ? 384 : 256)) };
                _ = LeaderOf("dc1")!.Running!.CallAsync(CAMethods.ConfigurationSet, request, CancellationToken.None); // Likewise.
                while (server.Raft.LastLog.Value < crashAt)
                {
                    await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(1));
                }

                await leader.CrashAsync(losesPower: true);
                await leader.StartAsync();

                var after = await AgreedRootAsync();
                var trusted = after.ID == before.ID ? after.RootCert : after.IntermediateCerts?[0];
                Assert.Null(_world.Issuer.FaultOfChain(trusted ?? "", before.RootCert, _world.Time.GetUtcNow()));
            }
        });

    /// <summary>The leader is cut off from Vault at its first request, at its second and so on, and then crashes.</summary>
    [Fact]
    public void Leader_may_be_lost_at_each_request_of_a_rotation_in_Vault() =>
        _world.Run(async () =>
        {
            var vault = new SimulatedVault(_world.Issuer, _world.Time);
            _world.Web.Answer = vault.Answer;
            foreach (var slot in _world.Slots)
            {
                await slot.StartAsync();
            }

            await AgreedRootAsync();
            Assert.Null((await SetAsync("dc1", Vault("root", "dc1"))).Error);
            Assert.Null((await SetAsync("dc2", Vault("root", "dc2"))).Error);
            // The last step loses the answer to the request that makes the new intermediate sign.
            for (var (step, isDone) = (Effort.IsFull ? 0 : int.MaxValue, false); !isDone; step++)
            {
                var (before, leader, left) = (await AgreedRootAsync(), LeaderOf("dc1")!, step); // It has just signed.
                _world.Web.Answer = call =>
                {
                    var answer = left >= 0 ? vault.Answer(call) : null;
                    isDone |= left >= 0 && call.Url.AbsolutePath == "/v1/dc1/config/issuers";
                    left = isDone ? -1 : left - 1;
                    return left >= 0 ? answer! : throw new IOException("Connection reset");
                };
                Assert.NotNull((await SetAsync("dc1", Vault($"root-{step}", "dc1"))).Error);
                await leader.CrashAsync(losesPower: true);
                _world.Web.Answer = vault.Answer;
                await leader.StartAsync();

                Assert.Equal(before.ID, (await AgreedRootAsync()).ID);
            }
        });

    [Fact]
    public void Secondary_datacenter_renews_its_intermediate_after_half_its_life_and_reports_its_end() =>
        _world.Run(async () =>
        {
            foreach (var slot in _world.Slots)
            {
                await slot.StartAsync();
            }

            await AgreedRootAsync();
            // Its life begins a minute before it is signed.
            var settings = new SortedList<string, object?>
            {
                ["IntermediateCertTTL"] = "150s",
                ["SkipValidate"] = true,
                ["PrivateKeyBits"] = 384L,
            };
            Assert.Null((await SetAsync("dc1", Config(384) with { Config = settings })).Error);
            await AgreedRootAsync();
            var first = (await SigningRootAsync("dc2"))?.SigningKeyID;

            await _world.Pools.PassAsync(TimeSpan.FromSeconds(70));

            Assert.NotEqual(first, Assert.IsType<CARoot>(await SigningRootAsync("dc2")).SigningKeyID);
            var (roots, signers) = (Gauges("mesh.active-root-ca.expiry"), Gauges("mesh.active-signing-ca.expiry"));
            Assert.Equal(6, roots.Count(static seconds => seconds > TimeSpan.FromDays(3649).TotalSeconds));
            Assert.Equal(3, signers.Count(static seconds => seconds is > 0 and < 150));
        });

    private IReadOnlyList<double> Gauges(string name) => _world.Measurements?.Gauges(name) ?? [];

    private static CAConfiguration Vault(string root, string intermediate) =>
        new()
        {
            Provider = "vault",
            Config = new SortedList<string, object?>
            {
                ["Token"] = SimulatedVault.RootToken,
                ["RootPKIPath"] = root,
                ["IntermediatePKIPath"] = intermediate,
            },
        };

    private async Task<RpcResult<EmptyReply>> SetAsync(string datacenter, CAConfiguration next) =>
        await LeaderOf(datacenter)!
            .Running!.CallAsync(CAMethods.ConfigurationSet, new CARequest { Config = new(next) }, default);

    private static CAConfiguration Config(long bits) =>
        new()
        {
            Provider = "consul",
            Config = new SortedList<string, object?> { ["PrivateKeyBits"] = bits },
        };

    private ServerSlot? LeaderOf(string datacenter) =>
        _world.Slots.FirstOrDefault(slot =>
            slot.Datacenter == datacenter && slot.Running?.Server.Raft.IsReadyLeader == true
        );

    /// <summary>Waits until both datacenters sign under the same root, and answers the primary's record of it.</summary>
    private async Task<CARoot> AgreedRootAsync()
    {
        CARoot? root = null;
        await _world.UntilAsync(
            "both datacenters sign under one root",
            async () =>
                (root = await SigningRootAsync("dc1")) is not null && (await SigningRootAsync("dc2"))?.ID == root.ID
        );
        return root!; // The wait has seen it.
    }

    /// <summary>The active root of a datacenter, if a new leaf is valid under it.</summary>
    private async Task<CARoot?> SigningRootAsync(string datacenter)
    {
        if (
            LeaderOf(datacenter)?.Running is not { } leader
            || !(await leader.CallAsync(CAMethods.Roots, new DCSpecificRequest(), default)).TryGet(out var roots, out _)
        )
        {
            return null;
        }

        var (issuer, now) = (_world.Issuer, _world.Time.GetUtcNow());
        var root = Assert.Single(roots.Roots ?? [], static it => it.Active);
        var names = new SubjectNames { Uris = [$"spiffe://{roots.TrustDomain}/ns/default/dc/{datacenter}/svc/web"] };
        var request = new CASignRequest { CSR = issuer.NewRequest(issuer.NewKey("ec", 256), names) };
        var signer =
            issuer.FactsOf(root.RootCert).KeyId == root.SigningKeyID ? root.RootCert : root.IntermediateCerts![^1];
        return
            (await leader.CallAsync(CAMethods.Sign, request, default)).TryGet(out var leaf, out _)
            && (issuer.FaultOfChain(leaf.CertPEM, signer, now) ?? issuer.FaultOfChain(signer, root.RootCert, now))
                is null
            ? root
            : null;
    }
}
