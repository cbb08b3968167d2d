using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Diagnosis;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Versions;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>An operator holds version 0 in a secondary datacenter, while the primary uses newer features.</summary>
public sealed class HeldSecondaryTests
{
    private const string Management = AclDatacenter.Management;

    private static readonly AclTemplatedPolicy[] Dns = [new() { TemplateName = "builtin/dns" }];

    /// <summary>Bug: one templated policy stopped the replication, so tokens kept their removed policies.</summary>
    [Fact]
    public void Tokens_and_roles_are_replicated_without_their_templated_policies_until_the_release() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                var reader = await primary.CreateReaderAsync();
                await secondary.UntilEqualsAsync(primary);
                await SetHoldAsync(secondary, isHeld: true);

                await primary.SetAsync(new AclRole { Name = "dns", TemplatedPolicies = Dns });
                await primary.SetAsync(new AclRole { Name = "ordinary" });
                await primary.CallAsync(
                    AclMethods.TokenSet,
                    new() { AclToken = reader with { Policies = [], TemplatedPolicies = Dns } }
                );
                var later = await primary.CreateAsync(new());

                await primary.World.UntilAsync("the later token is replicated", () => secondary.StoresAsync(later));
                await secondary.RejectsAsync(
                    AclMethods.PolicyList,
                    new() { Token = reader.SecretID },
                    "Permission denied"
                );
                await UntilReportedAsync(secondary, "ACL roles, ACL tokens");
                var roles = await secondary.CallAsync(AclMethods.RoleList, new());
                var tokens = await secondary.CallAsync(AclMethods.TokenList, new() { IncludeGlobal = true });
                Assert.Equal(2, roles.Roles?.Count);

                // The retries must not write the same records again.
                await Task.Delay(TimeSpan.FromSeconds(20), primary.World.Time);
                Assert.Equal(roles.Index, (await secondary.CallAsync(AclMethods.RoleList, new())).Index);
                Assert.Equal(
                    tokens.Index,
                    (await secondary.CallAsync(AclMethods.TokenList, new() { IncludeGlobal = true })).Index
                );

                await SetHoldAsync(secondary, isHeld: false);
                await primary.World.UntilAsync(
                    "the finding disappears",
                    async () => await FindAsync(secondary) is null
                );
                await secondary.UntilEqualsAsync(primary);
                var complete = await secondary.CallAsync(
                    AclMethods.TokenBatchRead,
                    new() { AccessorIDs = [reader.AccessorID] }
                );
                Assert.True(complete.Tokens is [{ TemplatedPolicies: [_] }]);
            }
        );

    [Fact]
    public void Rejected_config_entry_is_reported_to_operators_and_does_not_stop_other_config_entries() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                await primary.SetAsync(new AclPolicy { Name = "operator", Rules = "operator = \"read\"" });
                var limited = await primary.CreateAsync(new() { Policies = [new() { Name = "operator" }] });
                var unprivileged = await primary.CreateAsync(new());
                await secondary.UntilEqualsAsync(primary);
                await SetHoldAsync(secondary, isHeld: true);

                foreach (
                    var defaults in (ServiceDefaults[])
                        [new() { Name = "a", MaxRequestHeadersKB = 90 }, new() { Name = "b" }]
                )
                {
                    var entry = ConfigEntry.Create(ConfigEntryKinds.ServiceDefaults, defaults);
                    await primary.CallAsync(ConfigEntryMethods.Apply, new(entry) { Token = Management });
                }

                await UntilReportedAsync(secondary, "configuration entries");
                var stored = await secondary.CallAsync(
                    ConfigEntryMethods.ListAll,
                    new() { Token = Management, Kinds = [ConfigEntryKinds.ServiceDefaults] }
                );
                Assert.Equal("b", Assert.Single(stored.Entries).Name);
                Assert.Matches("service-defaults \"a\".*an operator holds", (await FindAsync(secondary))?.Detail);
                Assert.Equal("", (await FindAsync(secondary, limited.SecretID))?.Detail);
                Assert.Null(await FindAsync(secondary, unprivileged.SecretID));
            }
        );

    /// <summary>Bug: one newer field kept all deny intentions of a service out of the secondary datacenter.</summary>
    [Fact]
    public void Source_with_a_newer_permission_is_denied_until_the_release() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                await secondary.UntilEqualsAsync(primary);
                await SetHoldAsync(secondary, isHeld: true);
                var http = new ServiceDefaults { Name = "db", Protocol = "http" };
                var denial = new PermissionRule
                {
                    Action = "deny",
                    Http = new() { Header = [new() { Name = "a", Contains = "b" }] },
                };
                var intentions = new ServiceIntentions
                {
                    Name = "db",
                    Sources = [new() { Name = "api", Permissions = [denial] }, new() { Name = "web", Action = "deny" }],
                };

                await primary.CallAsync(
                    ConfigEntryMethods.Apply,
                    new(ConfigEntry.Create(http.Kind, http)) { Token = Management }
                );
                await primary.CallAsync(
                    ConfigEntryMethods.Apply,
                    new(ConfigEntry.Create(intentions.Kind, intentions)) { Token = Management }
                );

                await UntilReportedAsync(secondary, "configuration entries");
                Assert.True(await ReadAsync() is [{ Action: "deny", Permissions: null }, { Action: "deny" }]);
                await SetHoldAsync(secondary, isHeld: false);
                await primary.World.UntilAsync(
                    "the permission is replicated",
                    async () => await ReadAsync() is [{ Permissions: [_] }, _]
                );

                async Task<IReadOnlyList<IntentionSource>?> ReadAsync() =>
                    (await secondary.CallAsync(ConfigEntryMethods.Get, new() { Kind = intentions.Kind, Name = "db" }))
                        .Entry?.As<ServiceIntentions>()
                        .Sources;
            },
            hasMesh: true
        );

    [Fact]
    public void Rejected_federation_state_does_not_stop_other_federation_states() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                primary.World.Slots.ToList().ForEach(static it => it.KnowsFederationStates = true);
                await Task.WhenAll(primary.RebuildAsync(), secondary.RebuildAsync());
                await secondary.UntilEqualsAsync(primary);
                await SetHoldAsync(secondary, isHeld: true);
                var gateway = new NodeService { Service = "gateway", Ports = [new() { Name = "http", Port = 80 }] };
                FederationState[] states =
                [
                    new()
                    {
                        Datacenter = "dc3",
                        MeshGateways =
                        [
                            new()
                            {
                                Node = new() { Name = "n" },
                                Service = gateway,
                            },
                        ],
                    },
                    new() { Datacenter = "dc4" },
                ];

                foreach (var state in states)
                {
                    await primary.CallAsync(
                        FederationMethods.Apply,
                        new()
                        {
                            Token = Management,
                            Op = FederationStateRequest.Upsert,
                            State = new StoredRecord<FederationState>(state),
                        }
                    );
                }

                await primary.World.UntilAsync(
                    "the later state is replicated",
                    async () =>
                        (await secondary.CallAsync(FederationMethods.List, new() { Token = Management })).States
                            is [.., { Datacenter: "dc4" }]
                );
                await UntilReportedAsync(secondary, "federation states");
            }
        );

    private static async Task SetHoldAsync(AclDatacenter datacenter, bool isHeld) =>
        await datacenter.CallAsync(VersionMethods.Hold, new() { Token = Management, IsHeld = isHeld });

    private static Task UntilReportedAsync(AclDatacenter datacenter, string tables) =>
        datacenter.World.UntilAsync(
            $"a finding names {tables}",
            async () => (await FindAsync(datacenter))?.Problem.Contains(tables, StringComparison.Ordinal) == true
        );

    private static async Task<Finding?> FindAsync(AclDatacenter datacenter, string token = Management) =>
        (await datacenter.CallAsync(FindingMethods.List, new() { Token = token })).Findings?.SingleOrDefault(
            static it => it.Kind == "replication"
        );
}
