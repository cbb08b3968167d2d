using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.Model.Transactions;
using Praetor.Model.Versions;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Simulation;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Server.Tests.Kv;

/// <summary>One leader in simulated time. <c>ExpiryScenario</c> tests several servers under faults.</summary>
public sealed class KeyExpiryTests
{
    private readonly SimWorld _world = new(seed: 1);
    private SimDisk _disk = null!; // Set by Run.
    private RunningServer _server = null!; // Set by Run.

    [Fact]
    public void Identical_value_gets_a_new_index_only_if_the_deadline_changes() =>
        Run(async () =>
        {
            List<DirEntry> versions = [];
            foreach (var ttl in (string[])["", "1h", "1h", "", ""])
            {
                await PutAsync("a", ttl);
                versions.AddRange(await ListAsync());
            }

            Assert.Equal([false, true, true, false, false], versions.Select(static it => it.ExpiresAt is not null));
            Assert.Equal([1, 1, 1, 2], versions.CountBy(static it => it.ModifyIndex).Select(static it => it.Value));
        });

    [Fact]
    public void Acquiring_a_lock_clears_the_TTL_and_destroying_the_session_keeps_a_TTL_that_was_set_later() =>
        Run(async () =>
        {
            await _server.RegisterAsync("n", "web");
            var id = await _server.CallAsync(
                SessionMethods.Apply,
                new()
                {
                    Op = SessionOp.Create,
                    Session = new() { Node = "n" },
                }
            );
            var acquire = new KvsRequest
            {
                Op = KvOp.Lock,
                Entry = new() { Key = "a", Session = id },
            };
            await PutAsync("a", "1h");
            Assert.Equal(
                RpcErrorCode.Invalid,
                (await _server.TryAsync(KvMethods.Apply, acquire with { Ttl = "1h" })).Error?.Code
            );
            await _server.CallAsync(KvMethods.Apply, acquire);
            Assert.True(await ListAsync() is [{ ExpiresAt: null, Session: not "" }]);

            await PutAsync("a", "1h");
            Assert.True(await ListAsync() is [{ ExpiresAt: not null, Session: not "" }]);
            await _server.CallAsync(
                SessionMethods.Apply,
                new()
                {
                    Op = SessionOp.Destroy,
                    Session = new() { ID = id },
                }
            );
            Assert.True(await ListAsync() is [{ ExpiresAt: not null, Session: "" }]);
        });

    /// <summary>The deadlines are spread over a whole interval between two rounds of the leader.</summary>
    [Fact]
    public void Every_key_still_exists_just_before_its_deadline() =>
        Run(() =>
            Task.WhenAll(
                Enumerable
                    .Range(0, 50)
                    .Select(async number =>
                    {
                        var milliseconds = 2000 + (20 * number);
                        var almostDue = Task.Delay(TimeSpan.FromMilliseconds(milliseconds - 1), _world);
                        await PutAsync($"{number}/", $"{milliseconds}ms");
                        await almostDue;
                        Assert.Single(await ListAsync($"{number}/"));
                    })
            )
        );

    [Fact]
    public void Backlog_expires_in_consecutive_batches() =>
        Run(async () =>
        {
            await Task.WhenAll(PutManyAsync("a", 1000), PutManyAsync("b", 1000));
            var before = await _server.CallAsync(KvMethods.List, new());
            await Task.Delay(TimeSpan.FromSeconds(2.5), _world);

            var after = await _server.CallAsync(KvMethods.List, new());
            Assert.Empty(after.Entries ?? []);
            Assert.InRange(after.Index - before.Index, 4UL, 8UL);
        });

    /// <summary>Some write is always on its way to the disk, so each batch contains a stale deletion.</summary>
    [Fact]
    public void Last_moment_renewals_keep_their_keys_and_do_not_block_the_expiry_of_other_keys() =>
        Run(async () =>
        {
            await PutManyAsync("a", 500);
            List<Task> renewals = [];
            for (var number = 0; number < 490; number++)
            {
                renewals.Add(PutAsync($"a{number}", "1h"));
                await Task.Delay(TimeSpan.FromMilliseconds(5), _world);
            }

            Assert.Empty(await ListAsync("a499"));
            await Task.WhenAll(renewals);
            Assert.Equal(490, (await ListAsync()).Count);
        });

    [Fact]
    public void Full_quota_rejects_a_new_ttl_but_allows_renewal_and_expiry() =>
        Run(async () =>
        {
            await PutAsync("permanent", "");
            await PutAsync("renewed", "1h");
            _server.LimitState(1);

            Assert.Equal(RpcErrorCode.QuotaExceeded, (await PutAsync("permanent", "1s"))?.Code);
            Assert.Null(await PutAsync("renewed", "1s"));
            await Task.Delay(TimeSpan.FromSeconds(3), _world);
            Assert.Equal("permanent", Assert.Single(await ListAsync()).Key.ToString());
        });

    [Fact]
    public void Key_TTLs_and_a_cluster_version_held_for_Consul_are_mutually_exclusive() =>
        Run(async () =>
        {
            var hold = new VersionHoldRequest { IsHeld = true, Version = ClusterVersions.Consul };
            await PutAsync("a", "1h");
            var report = await _server.CallAsync(VerificationMethods.DowngradeReport, new());
            Assert.True(report.Obstacles is [{ Kind: "key", Name: "a", Uses: "TTL" }]);
            Assert.NotNull((await _server.TryAsync(VersionMethods.Hold, hold)).Error);

            await PutAsync("a", "");
            await _server.CallAsync(VersionMethods.Hold, hold);
            Assert.Matches("uses TTL", (await PutAsync("a", "1h"))?.Text);
            Assert.Matches("uses TTL", (await PutManyAsync("a", 1))?.Text);
        });

    /// <summary>Bug: a new leader deleted the heartbeat keys that live clients had been unable to renew.</summary>
    [Fact]
    public void New_leader_keeps_earlier_keys_for_30_seconds_but_not_later_keys() =>
        Run(async () =>
        {
            await PutAsync("earlier", "10s");
            var deadline = Assert.Single(await ListAsync()).ExpiresAt;
            await RestartAfterAsync(TimeSpan.FromSeconds(12));
            await Task.Delay(TimeSpan.FromSeconds(1), _world);
            await PutAsync("later", "1s");

            await Task.Delay(TimeSpan.FromSeconds(28), _world);
            Assert.Equal(deadline, Assert.Single(await ListAsync()).ExpiresAt);
            await Task.Delay(TimeSpan.FromSeconds(3), _world);
            Assert.Empty(await ListAsync());
        });

    [Fact]
    public void New_leader_deletes_a_key_that_is_five_minutes_overdue() =>
        Run(async () =>
        {
            await PutAsync("overdue", "10s");
            await PutAsync("recent", "30s");
            await RestartAfterAsync(TimeSpan.FromSeconds(310));

            await Task.Delay(TimeSpan.FromSeconds(2), _world);
            Assert.Equal("recent", Assert.Single(await ListAsync()).Key.ToString());
        });

    private void Run(Func<Task> test) =>
        _world.Run(
            async () =>
            {
                _disk = new SimDisk(_world.Random, _world) { SyncTakes = TimeSpan.FromMilliseconds(20) };
                await StartAsync();
                try
                {
                    await test();
                }
                finally
                {
                    await _server.DisposeAsync();
                }
            },
            limit: TimeSpan.FromMinutes(10)
        );

    private async Task StartAsync()
    {
        _server = await RunningServer.StartAsync(_world, _disk);
        await _server.AwaitFirstRoundAsync();
    }

    private async Task RestartAfterAsync(TimeSpan outage)
    {
        await _server.DisposeAsync();
        await Task.Delay(outage, _world);
        await StartAsync();
    }

    private async Task<RpcError?> PutAsync(string key, string ttl)
    {
        var request = new KvsRequest
        {
            Op = KvOp.Set,
            Entry = new() { Key = key },
            Ttl = ttl,
        };
        return (await _server.TryAsync(KvMethods.Apply, request)).Error;
    }

    private async Task<RpcError?> PutManyAsync(string prefix, int count)
    {
        var write = new TxnKvOp { Verb = KvOp.Set, Ttl = "1s" };
        var operations = Enumerable
            .Range(0, count)
            .Select(it => new TxnOp { KV = write with { Entry = new() { Key = $"{prefix}{it}" } } });
        return (await _server.TryAsync(TxnMethods.Apply, new() { Ops = [.. operations] })).Error;
    }

    private async Task<IReadOnlyList<DirEntry>> ListAsync(string prefix = "") =>
        (await _server.CallAsync(KvMethods.List, new() { Key = prefix })).Entries ?? [];
}
