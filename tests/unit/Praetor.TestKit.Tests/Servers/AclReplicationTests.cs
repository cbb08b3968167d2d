using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.ConfigEntries;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>
/// Two simulated datacenters of three servers each: what the secondary one copies, forwards and keeps to itself.
/// </summary>
public sealed class AclReplicationTests
{
    [Fact]
    public void Writes_to_a_secondary_go_to_the_primary_and_are_replicated() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                var token = await secondary.CreateReaderAsync();
                var role = await secondary.SetAsync(new AclRole { Name = "r", Policies = token.Policies });
                Assert.True(await primary.StoresAsync(token));
                await secondary.UntilEqualsAsync(primary);
                var status = await secondary.StatusAsync();
                Assert.True(
                    status is { Enabled: true, Running: true, SourceDatacenter: "dc1", ReplicationType: "tokens" }
                );
                Assert.Equal(
                    (role.ModifyIndex, token.ModifyIndex),
                    (status.ReplicatedRoleIndex, status.ReplicatedTokenIndex)
                );

                await secondary.ReplaceLeaderAsync();
                await secondary.DeleteAsync(token);
                await secondary.CallAsync(AclMethods.RoleDelete, new() { RoleID = role.ID });
                await secondary.CallAsync(
                    AclMethods.PolicyDelete,
                    new() { PolicyID = Assert.Single(role.Policies ?? []).ID }
                );
                await secondary.UntilEqualsAsync(primary);
                await secondary.RejectsAsync(AclMethods.PolicyList, new() { Token = token.SecretID }, "ACL not found");
            }
        );

    [Fact]
    public void Secondary_that_was_cut_off_catches_up_with_swapped_names_and_a_new_secret() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                var (p, q) = (
                    await primary.SetAsync(new AclPolicy { Name = "p" }),
                    await primary.SetAsync(new AclPolicy { Name = "q" })
                );
                var (r, s) = (
                    await primary.SetAsync(new AclRole { Name = "r" }),
                    await primary.SetAsync(new AclRole { Name = "s" })
                );
                var token = await primary.CreateReaderAsync();
                await secondary.UntilEqualsAsync(primary);

                secondary.CutOff(true);
                await primary.SetAsync(p with { Name = "x" });
                await primary.SetAsync(q with { Name = "p" });
                await primary.SetAsync(p with { Name = "q" });
                await primary.SetAsync(r with { Name = "x" });
                await primary.SetAsync(s with { Name = "r" });
                await primary.SetAsync(r with { Name = "s" });
                await primary.DeleteAsync(token);
                await primary.CreateAsync(token with { SecretID = "" });
                await primary.World.UntilAsync(
                    "the status has the error",
                    async () => await secondary.StatusAsync() is var it && it.LastError > it.LastSuccess
                );
                await secondary.CallAsync(AclMethods.PolicyList, new() { Token = token.SecretID });
                var local = await secondary.CreateAsync(new() { Local = true });

                secondary.CutOff(false);
                await secondary.UntilEqualsAsync(primary);
                Assert.True(await secondary.StoresAsync(local));
            }
        );

    [Fact]
    public void New_secondary_replicates_roles_in_one_batch_and_policies_in_several_with_global_management_last() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                var large = new string('x', 140_000);
                for (var number = 0; number < 4; number++)
                {
                    await primary.SetAsync(new AclPolicy { Name = $"p{number}", Rules = $"# {large}" });
                    await primary.SetAsync(new AclRole { Name = $"r{number}", Description = large });
                }

                secondary.ReplicateWith("");
                await secondary.RebuildAsync();
                await primary.World.UntilAsync(
                    "the secondary resolves tokens at the primary",
                    async () => (await secondary.TryAsync(AclMethods.PolicyList, new())).Error is null
                );

                // The management token must keep its permissions between the batches, also for client agents.
                secondary.ReplicateWith(AclDatacenter.Management);
                while (
                    (await secondary.CallAsync(AclMethods.PolicyList, new() { AllowStale = true })).Policies
                        is not { Count: 6 }
                )
                {
                    var resolve = new AclPolicyBatchRequest
                    {
                        PolicyIDs = [ReservedAclIds.ManagementPolicy],
                        AllowStale = true,
                    };
                    Assert.Single((await secondary.CallAsync(AclMethods.PolicyResolve, resolve)).Policies ?? []);
                    await Task.Delay(TimeSpan.FromMilliseconds(1), primary.World.Time);
                }

                await secondary.UntilEqualsAsync(primary);
                var policies = (await secondary.CallAsync(AclMethods.PolicyList, new())).Policies ?? [];
                var roles = (await secondary.CallAsync(AclMethods.RoleList, new())).Roles ?? [];
                var entries = policies.OrderBy(it => it.CreateIndex).GroupBy(it => it.CreateIndex).ToList();
                Assert.Equal([3, 2, 1], entries.Select(entry => entry.Count()));
                Assert.Equal("global-management", Assert.Single(entries[^1]).Name);
                Assert.Single(roles.DistinctBy(it => it.CreateIndex));
            }
        );

    [Fact]
    public void Secondary_warns_if_its_token_cannot_read_all_config_entries() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                secondary.ReplicateWith((await primary.CreateReaderAsync()).SecretID);
                var entry = ConfigEntry.Create(ConfigEntryKinds.ServiceDefaults, new ServiceDefaults { Name = "web" });
                await primary.CallAsync(ConfigEntryMethods.Apply, new(entry) { Token = AclDatacenter.Management });

                await primary.World.UntilAsync(
                    "the secondary datacenter warns",
                    () =>
                        Task.FromResult(
                            secondary.Leader.Running?.Log.Lines.Any(static line =>
                                $"{line}".Contains(
                                    "lacks permission to read all config entries",
                                    StringComparison.Ordinal
                                )
                            ) == true
                        )
                );
            }
        );

    [Fact]
    public void Secondary_follows_a_primary_whose_index_went_back() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                var token = await primary.CreateReaderAsync();
                await secondary.UntilEqualsAsync(primary);

                await primary.RebuildAsync();

                // The status needs no token. The management token has a new accessor, so it is deleted before it is
                // copied.
                await primary.World.UntilAsync(
                    "the index goes back",
                    async () => (await secondary.StatusAsync()).ReplicatedTokenIndex < token.ModifyIndex
                );
                await secondary.UntilEqualsAsync(primary);
                Assert.False(await secondary.StoresAsync(token));
            }
        );

    [Fact]
    public void Local_token_is_valid_in_its_own_datacenter_only() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                var local = new AclToken { Local = true, Policies = [new() { Name = "global-management" }] };
                var first = await primary.CreateAsync(local);
                await primary.CreateAsync(new());
                await secondary.UntilEqualsAsync(primary);
                var second = await secondary.CreateAsync(local);
                var stale = new AclTokenReadRequest { TokenID = second.SecretID, AllowStale = true };
                await primary.World.UntilAsync(
                    "the follower has the token",
                    async () => (await secondary.TryAsync(AclMethods.TokenRead, stale)).Error is null
                );

                await secondary.CallAsync(AclMethods.PolicyList, new() { Token = second.SecretID });
                await secondary.RejectsAsync(AclMethods.PolicyList, new() { Token = first.SecretID }, "ACL not found");
                await primary.RejectsAsync(AclMethods.PolicyList, new() { Token = second.SecretID }, "ACL not found");
                await secondary.RejectsAsync(
                    AclMethods.TokenSet,
                    new() { Token = second.SecretID, Create = true },
                    "Permission denied"
                );
                var clone = await secondary.CallAsync(AclMethods.TokenClone, new() { AclToken = second });
                Assert.True(clone.Local);
                await secondary.DeleteAsync(clone);
                Assert.False(await secondary.StoresAsync(clone));
            }
        );

    [Fact]
    public void Secondary_without_token_replication_asks_the_primary_and_has_no_local_tokens() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                var token = await primary.CreateReaderAsync();
                var local = await primary.CreateAsync(new() { Local = true, Policies = token.Policies });
                await secondary.UntilEqualsAsync(primary);

                var listed = await secondary.CallAsync(AclMethods.TokenList, new() { Token = token.SecretID });
                Assert.DoesNotContain(listed.Tokens ?? [], it => it.Local);
                Assert.Equal(
                    "dc1",
                    (
                        await secondary.CallAsync(AclMethods.TokenRead, new() { TokenID = token.SecretID })
                    ).SourceDatacenter
                );
                await secondary.RejectsAsync(
                    AclMethods.PolicyList,
                    new() { Token = local.SecretID },
                    "This is a local token in datacenter \"dc1\""
                );
                await secondary.RejectsAsync(
                    AclMethods.TokenSet,
                    new() { AclToken = new() { Local = true } },
                    "Local tokens are disabled"
                );
                Assert.True(await secondary.StatusAsync() is { ReplicationType: "policies", ReplicatedTokenIndex: 0 });
            },
            AclDatacenter.Settings with
            {
                EnableTokenReplication = false,
            }
        );

    [Fact]
    public void Gauges_show_the_index_and_failures_of_each_table_only_on_the_server_that_replicates() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                string[] tables = ["policies", "roles", "tokens"];
                var policy = await primary.SetAsync(new AclPolicy { Name = "p" });
                var role = await primary.SetAsync(new AclRole { Name = "r" });
                var token = await primary.CreateAsync(new());
                await UntilAsync("index", [policy.ModifyIndex, role.ModifyIndex, token.ModifyIndex]);
                await UntilAsync("status", [1, 1, 1]);

                secondary.ReplicateWith(token.SecretID);
                await UntilAsync("status", [0, 0, 0]);

                secondary.ReplicateWith("");
                await UntilAsync("status", []);
                await UntilAsync("index", []);

                Task UntilAsync(string gauge, double[] expected) =>
                    primary.World.UntilAsync(
                        $"the {gauge} gauges are [{string.Join(' ', expected)}]",
                        () => Task.FromResult(ReadValues(gauge).SequenceEqual(expected))
                    );

                IEnumerable<double> ReadValues(string gauge) =>
                    tables.SelectMany(table =>
                        primary.World.Measurements?.Gauges($"leader.replication.acl-{table}.{gauge}") ?? []
                    );
            }
        );

    [Fact]
    public void Hidden_secret_is_never_replicated() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                var reader = await primary.CreateReaderAsync();
                await secondary.UntilEqualsAsync(primary);
                secondary.ReplicateWith(reader.SecretID);
                var token = await primary.CreateAsync(new());

                await primary.World.UntilAsync(
                    "the status names the missing right",
                    async () =>
                        (await secondary.StatusAsync()).LastErrorMessage.EndsWith("acl:write", StringComparison.Ordinal)
                );
                Assert.False(await secondary.StoresAsync(token));

                secondary.ReplicateWith(AclDatacenter.Management);
                await secondary.UntilEqualsAsync(primary);
            }
        );

    [Fact]
    public void New_leaders_delete_expired_tokens_and_no_others() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                var brief = new AclToken { ExpirationTtl = GoDuration.FromSeconds(60) };
                var lasting = await primary.CreateAsync(new() { ExpirationTtl = GoDuration.FromSeconds(3600) });
                var global = await primary.CreateAsync(brief);
                await secondary.UntilEqualsAsync(primary);
                var local = await secondary.CreateAsync(brief with { Local = true });
                await primary.ReplaceLeaderAsync();
                await secondary.ReplaceLeaderAsync();

                foreach (
                    var (datacenter, token) in new[] { (primary, global), (secondary, global), (secondary, local) }
                )
                {
                    await primary.World.UntilAsync(
                        "the token is deleted",
                        async () => !await datacenter.StoresAsync(token)
                    );
                    Assert.True(token.IsExpired(primary.World.Time.GetUtcNow()));
                    Assert.True(await datacenter.StoresAsync(lasting));
                }
            }
        );
}
