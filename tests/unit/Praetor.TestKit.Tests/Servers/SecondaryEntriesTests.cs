using Praetor.Model.Acl;
using Praetor.Model.ChangeStreams;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Diagnosis;
using Praetor.Model.Kv;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>What a secondary datacenter deletes and reveals.</summary>
public sealed class SecondaryEntriesTests
{
    private const string Management = AclDatacenter.Management;
    private const string Defaults = ConfigEntryKinds.ServiceDefaults;

    /// <summary>Bug: the secondary datacenter deleted what the list omitted, including deny intentions.</summary>
    [Theory]
    [InlineData("write")]
    [InlineData("deny")] // The local copy of the policy stays wide, because its replication stops.
    public void Narrower_replication_token_deletes_only_what_it_may_read(string acl) =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                var policy = await primary.SetAsync(new AclPolicy { Name = "replication", Rules = Rules("write", "") });
                var token = await primary.CreateAsync(new() { Policies = [new() { ID = policy.ID }] });
                await WriteAsync(primary, "db");
                await WriteAsync(primary, "team-a");
                await secondary.UntilEqualsAsync(primary);
                secondary.ReplicateWith(token.SecretID);
                await WriteAsync(primary, "team-b");
                await UntilStoredAsync(secondary, "db", "team-a", "team-b");

                await primary.SetAsync(policy with { Rules = Rules(acl, "team-") });
                await DeleteAsync(primary, "team-a");
                await WriteAsync(primary, "team-c");

                await UntilStoredAsync(secondary, "db", "team-b", "team-c");
                await primary.World.UntilAsync(
                    "a finding names the kept config entry",
                    async () =>
                        (await secondary.CallAsync(FindingMethods.List, new() { Token = Management })).Findings?.Any(
                            static it =>
                                it.Detail.Contains("\"db\": the replication token may not", StringComparison.Ordinal)
                        ) == true
                );

                await DeleteAsync(primary, "db");
                await primary.SetAsync(policy);
                await UntilStoredAsync(secondary, "team-b", "team-c");
            }
        );

    /// <summary>Bug: the deletion was forwarded, and the peers of the primary datacenter lost its services.</summary>
    [Fact]
    public void Deletion_of_exports_must_name_the_primary_datacenter_unlike_other_deletions() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                await WriteAsync(primary, "web");
                await UntilStoredAsync(secondary, "web");
                var exports = new ConfigEntryRequest(ConfigEntry.ForDeletion("exported-services", "default", 0));
                var request = exports with { Token = Management };

                await secondary.RejectsAsync(ConfigEntryMethods.Delete, request, "-datacenter=dc1");
                await secondary.RejectsAsync(ConfigEntryMethods.Delete, request with { Datacenter = "dc2" }, "?dc=dc1");
                await secondary.CallAsync(ConfigEntryMethods.Delete, request with { Datacenter = "dc1" });
                await secondary.CallAsync(
                    ConfigEntryMethods.Delete,
                    request with
                    {
                        Datacenter = "dc2",
                        Entry = ConfigEntry.ForDeletion(Defaults, "web", 0),
                    }
                );
                await UntilStoredAsync(primary);
            }
        );

    /// <summary>The indexes of such a token are those of the primary datacenter.</summary>
    [Fact]
    public void Token_that_is_not_replicated_streams_only_the_changes_after_its_first_request() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                const string Reads = """key_prefix "" { policy = "read" }""";
                var policy = await primary.SetAsync(new AclPolicy { Name = "reader", Rules = Reads });
                await primary.World.UntilAsync(
                    "the secondary datacenter has the policy",
                    async () =>
                        (await secondary.TryAsync(AclMethods.PolicyRead, new() { PolicyID = policy.ID })).TryGet(
                            out var read,
                            out _
                        ) && read.Policy is not null
                );
                var before = await secondary.CallAsync(ChangeStreamMethods.Read, new());
                await secondary.CallAsync(
                    KvMethods.Apply,
                    new()
                    {
                        Op = KvOp.Set,
                        Entry = new() { Key = "secret" },
                    }
                );
                await secondary.CallAsync(KvMethods.Apply, new() { Op = KvOp.DeleteTree });
                var token = await primary.CreateAsync(new() { Policies = [new() { ID = policy.ID }] });

                var first = new ChangeStreamRequest { Token = token.SecretID };
                var own = first.ContinueAfter(await secondary.CallAsync(ChangeStreamMethods.Read, first));
                var forged = own with { Cursor = own.Cursor! with { Index = before.Index } };
                await secondary.CallAsync(
                    KvMethods.Apply,
                    new()
                    {
                        Op = KvOp.Set,
                        Entry = new() { Key = "a" },
                    }
                );

                Assert.Equal(
                    ResetReasons.Permissions,
                    (await secondary.CallAsync(ChangeStreamMethods.Read, forged)).Reset
                );
                Assert.Single((await secondary.CallAsync(ChangeStreamMethods.Read, own)).Changes ?? []);
            },
            AclDatacenter.Settings with
            {
                EnableTokenReplication = false,
            }
        );

    private static string Rules(string acl, string prefix) =>
        $$"""acl = "{{acl}}" operator = "write" service_prefix "{{prefix}}" { policy = "read" }""";

    private static Task<bool> WriteAsync(AclDatacenter datacenter, string name) =>
        datacenter.CallAsync(
            ConfigEntryMethods.Apply,
            new(ConfigEntry.Create(Defaults, new ServiceDefaults { Name = name })) { Token = Management }
        );

    private static Task<ConfigEntryDeleteResponse> DeleteAsync(AclDatacenter datacenter, string name) =>
        datacenter.CallAsync(
            ConfigEntryMethods.Delete,
            new(ConfigEntry.ForDeletion(Defaults, name, 0)) { Token = Management }
        );

    private static Task UntilStoredAsync(AclDatacenter datacenter, params string[] names) =>
        datacenter.World.UntilAsync(
            $"the datacenter has the defaults of [{string.Join(", ", names)}]",
            async () =>
                (await datacenter.TryAsync(ConfigEntryMethods.List, new() { Kind = Defaults })).TryGet(
                    out var list,
                    out _
                ) && list.Entries.Select(static it => it.Name).SequenceEqual(names)
        );
}
