using System.Net;
using Praetor.Foundation.Text;
using Praetor.Gossip.Serf;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Machines;
using Praetor.Model.Rpc;
using Praetor.Server.Machines;
using Xunit;

namespace Praetor.Server.Tests.Machines;

// `join -repair` must undo neither a revocation, nor the ownership of a name, nor the Raft cluster ID.
public sealed partial class MachineTests
{
    [Fact]
    public async Task Repair_with_a_valid_agent_token_needs_no_join_token_and_gets_no_CA_key()
    {
        var own = (await JoinAsync(ForClients, "web")).Value;

        var repaired = (await RepairAsync("", "web", new() { AgentToken = own.AgentToken }, isServer: true)).Value;

        Assert.Equal((own.AgentToken, ""), (repaired.AgentToken, repaired.AuthorityKey));
        Assert.Equal([own.GossipKey], repaired.GossipKeys);
        Assert.Matches(
            "^Permission denied",
            (await RepairAsync("", "other", new() { AgentToken = own.AgentToken })).Error?.Text
        );
        Assert.Matches("^Permission denied", (await RepairAsync("", "web", new())).Error?.Text);
    }

    /// <summary>Bug: the node kept a token that did not permit its new name.</summary>
    [Fact]
    public async Task Repair_cannot_change_the_case_of_the_node_name()
    {
        var own = (await JoinAsync(ForClients, "web")).Value;

        var repaired = await RepairAsync(ForClients, "WEB", new() { AgentToken = own.AgentToken });

        Assert.Matches("lowercase letters", repaired.Error?.Text);
    }

    [Theory]
    [InlineData("web", false)]
    [InlineData("web", true)]
    [InlineData("renamed", false)]
    public async Task Revoked_node_needs_a_join_token_from_after_its_revocation(string name, bool restores)
    {
        var node = new RepairedNode { AgentToken = (await JoinAsync(ForClients, "web")).Value.AgentToken };
        var archive = await _server.SaveAsync(Management);
        await RevokeAsync(MachineTokens.DeriveAgentAccessor("web"));
        if (restores)
        {
            await RestoreAsync(archive);
            await RestoreAsync(await _server.SaveAsync(Management));
        }

        Assert.Matches("revoked after", (await RepairAsync(ForClients, name, node)).Error?.Text);
        var repaired = (await RepairAsync(await InviteAsync(), name, node)).Value;
        Assert.Null(await RegisterAsync(name, repaired.AgentToken));
        Assert.NotNull(await RegisterAsync(name, node.AgentToken));
    }

    [Fact]
    public async Task Dry_run_of_a_repair_reserves_no_name_and_reveals_no_secret()
    {
        var reply = (await RepairAsync(ForClients, "web", new() { IsDryRun = true })).Value;

        Assert.Equal(("", ""), (reply.AgentToken, reply.GossipKey));
        Assert.Empty(reply.GossipKeys ?? []);
        Assert.Null((await JoinAsync(ForClients, "web")).Error);
    }

    [Fact]
    public async Task Repair_does_not_take_the_name_of_another_node()
    {
        await JoinAsync(ForClients, "taken");
        var node = new RepairedNode { AgentToken = (await JoinAsync(ForClients, "web")).Value.AgentToken };

        Assert.Matches("in use", (await RepairAsync(ForClients, "taken", node)).Error?.Text);
    }

    /// <summary>Bug: the error advised to revoke a running node, which removed its services from the catalog.</summary>
    [Fact]
    public async Task Revocation_is_advised_only_for_a_node_that_is_not_running()
    {
        await JoinAsync(ForClients, "stopped");

        Assert.Matches("machine revoke", (await JoinAsync(ForClients, "stopped")).Error?.Text);
        Assert.Matches("^(?!.*revoke).*running node", (await JoinAsync(ForClients, "alpha")).Error?.Text);
    }

    [Theory]
    [InlineData("node", MemberStatus.Left, "own", "own", false, true)]
    [InlineData("node", MemberStatus.Failed, "own", null, false, true)]
    [InlineData("node", MemberStatus.Alive, "own", "own", false, false)]
    [InlineData("node", MemberStatus.Left, "other", "own", false, false)]
    [InlineData("node", MemberStatus.Left, "own", "other", false, false)]
    [InlineData("consul", MemberStatus.Failed, "own", "own", false, false)]
    [InlineData("consul", MemberStatus.Alive, "own", "own", true, true)]
    [InlineData("consul", MemberStatus.Alive, "other", "other", true, false)]
    public void Repair_keeps_a_name_only_for_the_same_node_ID(
        string role,
        MemberStatus status,
        string memberId,
        string? catalogId,
        bool isServer,
        bool isOwn
    )
    {
        var request = new MachineRequest
        {
            IsServer = isServer,
            Repair = new() { NodeId = "own" },
        };
        var member = new SerfMember("web", IPAddress.Loopback, 8301, status)
        {
            Tags = new Dictionary<string, string> { ["role"] = role, ["id"] = memberId },
        };
        var registered = catalogId is null ? null : new Node { ID = catalogId };

        Assert.Equal(isOwn, MachineHandlers.IsOwnNode(request, [member], registered));
        Assert.False(MachineHandlers.IsOwnNode(request with { Repair = null }, [member], registered));
        Assert.False(MachineHandlers.IsOwnNode(request, [], registered));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Repair_rejects_a_server_of_another_Raft_cluster_but_no_client_agent(bool isServer)
    {
        await _server.AwaitRaftClusterIdAsync();
        var token = isServer ? ForServers : ForClients;
        var node = new RepairedNode
        {
            AgentToken = (await JoinAsync(token, "web", isServer)).Value.AgentToken,
            RaftClusterId = isServer ? new string('f', 32) : "",
        };

        foreach (var name in new[] { "web", "renamed" })
        {
            var error = (await RepairAsync(token, name, node, isServer)).Error;
            Assert.Matches(isServer ? "belongs to the Raft cluster" : "^$", error?.Text ?? "");
        }
    }

    [Fact]
    public void Only_a_token_with_nothing_but_the_identity_of_a_node_belongs_to_it()
    {
        var token = new AclToken { NodeIdentities = [new() { NodeName = "web", Datacenter = "dc1" }] };

        Assert.True(MachineTokens.HasOnlyIdentity(token, "web", "dc1"));
        Assert.False(MachineTokens.HasOnlyIdentity(token, "web", "dc2"));
        Assert.False(MachineTokens.HasOnlyIdentity(token with { Policies = [new() { ID = "p" }] }, "web", "dc1"));
    }

    private async Task<RpcResult<Admission>> RepairAsync(
        string token,
        string name,
        RepairedNode node,
        bool isServer = false
    ) =>
        await _server.TryAsync(
            MachineMethods.Repair,
            new()
            {
                Token = token,
                Node = name,
                IsServer = isServer,
                Repair = node,
            }
        );

    private async Task<string> InviteAsync()
    {
        var token = MachineTokens.CreateJoinToken(
            "44444444-2222-4333-8444-555555555555",
            isServer: false,
            GoDuration.FromSeconds(3600)
        );
        await _server.CallAsync(
            AclMethods.TokenSet,
            new()
            {
                Token = Management,
                AclToken = token,
                Create = true,
            }
        );
        return token.SecretID;
    }
}
