using Praetor.Agent.Servers;
using Praetor.Agent.Tests.Membership;
using Praetor.Gossip.Serf;
using Praetor.Model;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Xunit;

namespace Praetor.Agent.Tests.Servers;

/// <summary>Bug: an agent sent a deny rule with IgnoreCase to a Consul server, which dropped the field.</summary>
public sealed class FeatureCheckTests : IServerLink
{
    private int _calls;

    [Theory]
    [InlineData("consul", MemberStatus.Alive, true, 0)]
    [InlineData("consul", MemberStatus.Failed, true, 0)]
    [InlineData("consul", MemberStatus.Left, true, 1)]
    [InlineData("consul", MemberStatus.Alive, false, 1)]
    [InlineData("node", MemberStatus.Alive, true, 1)]
    public async Task Newer_field_is_not_sent_while_a_Consul_server_could_receive_it(
        string role,
        MemberStatus status,
        bool ignoreCase,
        int calls
    )
    {
        var rule = new PermissionRule
        {
            Http = new() { Header = [new() { Name = "x-role", IgnoreCase = ignoreCase }] },
        };
        var entry = ConfigEntry.Create(
            ConfigEntryKinds.ServiceIntentions,
            new ServiceIntentions { Sources = [new() { Permissions = [rule] }] }
        );

        var result = await Beside(role, status).CallAsync(ConfigEntryMethods.Apply, new(entry), CancellationToken.None);

        Assert.Equal(calls, _calls);
        Assert.Equal(
            calls == 0,
            result.Error?.Text.Contains(
                "IgnoreCase, which needs cluster version 1 or Consul 1.22, but the server \"old\" in dc1 runs Consul 1.16.4.",
                StringComparison.Ordinal
            )
        );
    }

    [Theory]
    [InlineData("1.19.1:", 0)]
    [InlineData("1.21.5:", 1)]
    [InlineData("1.22.0:", 2)]
    public async Task Consul_server_is_judged_by_its_release(string build, int calls)
    {
        var link = Beside("consul", MemberStatus.Alive, build);

        await link.CallAsync(
            AclMethods.TokenSet,
            new() { AclToken = new() { TemplatedPolicies = [new() { TemplateName = "builtin/dns" }] } },
            CancellationToken.None
        );
        await link.CallAsync(
            CatalogMethods.Register,
            new() { Service = new() { Ports = [new() { Name = "http" }] } },
            CancellationToken.None
        );
        await link.CallAsync(KvMethods.Apply, new() { Ttl = "1m" }, CancellationToken.None);

        Assert.Equal(calls, _calls);
    }

    [Fact]
    public async Task Config_entry_that_Consul_lacks_can_be_deleted_while_a_Consul_server_is_a_member()
    {
        var entry = ConfigEntry.ForDeletion(ConfigEntryKinds.SamenessGroup, "all", 0);

        await Beside("consul", MemberStatus.Alive)
            .CallAsync(ConfigEntryMethods.Delete, new(entry), CancellationToken.None);

        Assert.Equal(1, _calls);
    }

    ValueTask<RpcResult<TReply>> IServerLink.CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        _calls++;
        return ValueTask.FromResult<RpcResult<TReply>>(RpcError.NoLeader);
    }

    private FeatureCheck Beside(string role, MemberStatus status, string build = "1.16.4:") =>
        new(
            this,
            () =>
                [
                    Members.Create("new", Tags("consul", Release.BuildTag)),
                    Members.Create("old", Tags(role, build), status),
                ]
        );

    private static SortedList<string, string> Tags(string role, string build) =>
        new(Members.Agent("id", build: build)) { ["role"] = role, ["port"] = "8300" };
}
