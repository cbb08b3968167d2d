using Praetor.Model.Acl;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>
/// A local token of dc2 is anonymous in dc1. If dc1 received the token's secret, it would respond with "ACL not found".
/// </summary>
public sealed class LocalTokenTests
{
    /// <summary>Add a new type to <c>LocalTokens</c> too, unless it has no token.</summary>
    [Fact]
    public void Every_type_of_request_with_a_token_is_known() =>
        Assert.Equal(
            [
                "ConfigEntryRequest",
                "EmptyRequest",
                "ManualVirtualIPsRequest",
                "ProbeRequest",
                "QueryOptions",
                "WriteRequest",
            ],
            typeof(IServerRequest)
                .Assembly.GetTypes()
                .Where(static it =>
                    !it.IsInterface
                    && it.IsAssignableTo(typeof(IServerRequest))
                    && it.BaseType?.IsAssignableTo(typeof(IServerRequest)) != true
                )
                .Select(static it => it.Name)
                .Order(StringComparer.Ordinal)
        );

    [Fact]
    public void Forwarded_config_entry_is_anonymous() =>
        Run(
            async (_, secondary, secret) =>
            {
                await secondary.RejectsAsync(
                    ConfigEntryMethods.Apply,
                    CreateWrite("web") with
                    {
                        Token = secret,
                    },
                    "Permission denied"
                );
            }
        );

    /// <summary>The anonymous token sees no config entry, so a round with that token would delete them all.</summary>
    [Fact]
    public void Local_replication_token_deletes_no_config_entry() =>
        Run(
            async (primary, secondary, secret) =>
            {
                await primary.CallAsync(ConfigEntryMethods.Apply, CreateWrite("web"));
                await primary.World.UntilAsync("the config entry is replicated", HasEntryAsync);

                secondary.ReplicateWith(secret);
                await primary.CallAsync(ConfigEntryMethods.Apply, CreateWrite("db"));
                await Task.Delay(TimeSpan.FromSeconds(30), primary.World.Time);

                Assert.True(await HasEntryAsync());

                async Task<bool> HasEntryAsync() =>
                    (
                        await secondary.CallAsync(
                            ConfigEntryMethods.Get,
                            new() { Kind = ConfigEntryKinds.ServiceDefaults, Name = "web" }
                        )
                    ).Entry
                        is not null;
            }
        );

    private static ConfigEntryRequest CreateWrite(string name) =>
        new(
            ConfigEntry.Create(ConfigEntryKinds.ServiceDefaults, new ServiceDefaults { Name = name }),
            Token: AclDatacenter.Management
        );

    private static void Run(Func<AclDatacenter, AclDatacenter, string, Task> test) =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                await secondary.UntilEqualsAsync(primary);
                var local = await secondary.CreateAsync(
                    new() { Local = true, Policies = [new() { Name = "global-management" }] }
                );
                var stale = new AclTokenReadRequest { TokenID = local.SecretID, AllowStale = true };
                await primary.World.UntilAsync(
                    "the follower has the token",
                    async () => (await secondary.TryAsync(AclMethods.TokenRead, stale)).Error is null
                );
                await test(primary, secondary, local.SecretID);
            }
        );
}
