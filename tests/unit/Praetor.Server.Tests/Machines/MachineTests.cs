using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Machines;
using Praetor.Model.Rpc;
using Praetor.Server.Machines;
using Praetor.Server.Tests.Running;
using Praetor.State;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Server.Tests.Machines;

/// <summary>Who is admitted with a join token, and what a machine gets.</summary>
public sealed partial class MachineTests : IAsyncLifetime
{
    private const string Management = "11111111-2222-4333-8444-555555555555";
    private const string ForClients = "22222222-2222-4333-8444-555555555555";
    private const string ForServers = "33333333-2222-4333-8444-555555555555";

    private readonly ShiftedClock _clock = new();
    private readonly LogRecorder _log = new();
    private RunningServer _server = null!; // Set before each test.

    [Theory]
    [InlineData(ForClients, false, "")]
    [InlineData(ForServers, true, "the key")]
    public async Task Each_machine_gets_its_own_identity_and_only_a_server_gets_the_CA_key(
        string token,
        bool isServer,
        string key
    )
    {
        var admission = (await JoinAsync(token, "new", isServer)).Value;

        Assert.Equal(key, admission.AuthorityKey);
        Assert.Null(await RegisterAsync("new", admission.AgentToken));
        Assert.NotNull(await RegisterAsync("other", admission.AgentToken));
        Assert.NotNull(await RegisterAsync("other", token));
        Assert.NotNull((await JoinAsync(admission.AgentToken, "other", isServer)).Error);
    }

    [Fact]
    public async Task Only_a_machine_that_is_not_revoked_gets_the_gossip_keys()
    {
        var own = (await JoinAsync(ForClients, "new")).Value;
        var request = new MachineRequest { Node = "new", Token = own.AgentToken };
        Assert.Equal([own.GossipKey], (await _server.CallAsync(MachineMethods.GossipKeys, request)).Keys);

        await _server.CallAsync(
            AclMethods.TokenDelete,
            new() { Token = Management, TokenID = MachineTokens.DeriveAgentAccessor("new") }
        );

        foreach (var token in new[] { own.AgentToken, ForClients, Management, "anonymous", "" })
        {
            var result = await _server.TryAsync(MachineMethods.GossipKeys, request with { Token = token });
            Assert.StartsWith("Permission denied", result.Error?.Text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Only_the_agent_token_of_a_joined_node_makes_a_server_dial()
    {
        var other = (await JoinAsync(ForClients, "other")).Value;
        var request = new DialBackRequest { Node = "new", Address = "127.0.0.1:8301" };

        foreach (var token in new[] { other.AgentToken, ForClients, Management, "anonymous", "" })
        {
            var result = await _server.TryAsync(MachineMethods.DialBack, request with { Token = token });
            Assert.StartsWith("Permission denied", result.Error?.Text, StringComparison.Ordinal);
        }
    }

    /// <summary>Bug: a restore brought back the token of a stolen node, which then fetched the new gossip key.</summary>
    [Fact]
    public async Task Revoked_node_and_join_token_stay_revoked_after_every_restore()
    {
        var stolen = (await JoinAsync(ForClients, "stolen")).Value;
        var other = (await JoinAsync(ForClients, "other")).Value;
        var archive = await _server.SaveAsync(Management);
        await RevokeAsync(MachineTokens.DeriveAgentAccessor("stolen"));
        await RevokeAsync(MachineTokens.DeriveJoinAccessor(ForClients, isServer: false));

        for (var restores = 0; restores < 2; restores++)
        {
            await RestoreAsync(archive);

            Assert.False(await GetsGossipKeysAsync("stolen", stolen));
            Assert.NotNull(await RegisterAsync("stolen", stolen.AgentToken));
            Assert.Matches("revoked", (await JoinAsync(ForClients, "new")).Error?.Text);
            Assert.True(await GetsGossipKeysAsync("other", other));
        }
    }

    [Fact]
    public async Task Restore_brings_back_the_successor_of_a_revoked_node()
    {
        await JoinAsync(ForClients, "web");
        var earlier = await _server.SaveAsync(Management);
        await RevokeAsync(MachineTokens.DeriveAgentAccessor("web"));
        var successor = (await JoinAsync(ForClients, "web")).Value;
        var later = await _server.SaveAsync(Management);

        await RestoreAsync(earlier);
        await RestoreAsync(later);

        Assert.True(await GetsGossipKeysAsync("web", successor));
    }

    [Fact]
    public void Revocation_is_not_recorded_while_an_old_Consul_server_may_be_a_peer()
    {
        Assert.False(Revocations.CanRecord(new StateStore().View(), gossipHasOldServer: true));
        Assert.True(Revocations.CanRecord(new StateStore().View(), gossipHasOldServer: false));
    }

    /// <summary>Bug: the same nonce gave the revoked secret back, and its second revocation was not counted.</summary>
    [Fact]
    public async Task Repeated_request_of_a_revoked_node_is_rejected()
    {
        await JoinAsync(ForClients, "stolen", nonce: "n");
        await RevokeAsync(MachineTokens.DeriveAgentAccessor("stolen"));

        Assert.Matches("was revoked", (await JoinAsync(ForClients, "stolen", nonce: "n")).Error?.Text);
    }

    /// <summary>Bug: a stolen node announced an old server, and a restore then brought its token back.</summary>
    [Fact]
    public async Task Old_server_in_gossip_does_not_prevent_the_record_of_a_revocation()
    {
        var stolen = (await JoinAsync(ForClients, "stolen")).Value;
        var archive = await _server.SaveAsync(Management);
        var tags = RunningServer.Tags("dc1");
        tags["build"] = "1.7.3:8b4a3d95";
        await _server.Lan.SetTagsAsync(tags, CancellationToken.None);

        await RevokeAsync(MachineTokens.DeriveAgentAccessor("stolen"));
        await _server.Lan.SetTagsAsync(RunningServer.Tags("dc1"), CancellationToken.None);
        await RestoreAsync(archive);

        Assert.False(await GetsGossipKeysAsync("stolen", stolen));
    }

    [Theory]
    [InlineData(ForClients, true)]
    [InlineData(Management, false)]
    [InlineData("anonymous", false)]
    [InlineData("", false)]
    public async Task Wrong_join_token_is_denied_without_revealing_that_a_name_is_taken(string token, bool isServer) =>
        Assert.StartsWith(
            "Permission denied",
            (await JoinAsync(token, "alpha", isServer)).Error?.Text,
            StringComparison.Ordinal
        );

    /// <summary>Bug: a join that was retried after its own success was told that its name is in use.</summary>
    [Fact]
    public async Task Repeated_request_gets_the_same_token_only_with_the_same_nonce()
    {
        var first = (await JoinAsync(ForClients, "new", nonce: "a")).Value;

        Assert.Equal(first.AgentToken, (await JoinAsync(ForClients, "new", nonce: "a")).Value.AgentToken);
        Assert.Contains(
            "in use",
            (await JoinAsync(ForClients, "new", nonce: "b")).Error?.Text,
            StringComparison.Ordinal
        );
        Assert.Contains("in use", (await JoinAsync(ForClients, "new")).Error?.Text, StringComparison.Ordinal);
        Assert.Null(await RegisterAsync("new", first.AgentToken));
    }

    [Fact]
    public async Task Expired_token_is_denied_before_the_leader_has_deleted_it()
    {
        _clock.Shift = TimeSpan.FromHours(2);
        Assert.Contains("expired", (await JoinAsync(ForClients, "new")).Error?.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("alpha")]
    [InlineData("ALPHA")]
    [InlineData("external")]
    [InlineData("a\" {} acl = \"write")]
    [InlineData("")]
    public async Task Name_that_is_taken_or_malformed_is_rejected(string node)
    {
        Assert.Null(await RegisterAsync("External", Management));
        Assert.Contains("name", (await JoinAsync(ForClients, node)).Error?.Text, StringComparison.Ordinal);
    }

    /// <summary>Bug: a node could neither join nor register if another node's ID began with its name.</summary>
    [Fact]
    public async Task Name_that_is_a_prefix_of_another_nodes_ID_is_free()
    {
        await _server.CallAsync(
            CatalogMethods.Register,
            new()
            {
                Token = Management,
                Node = "other",
                ID = "c14f60e9-60d4-1dc2-64f7-a3e646e87f5f",
                Address = "10.0.0.2",
            }
        );

        var joined = await JoinAsync(ForClients, "c14f60e9");

        Assert.Null(joined.Error);
        Assert.Null(await RegisterAsync("c14f60e9", joined.Value.AgentToken));
    }

    /// <summary>
    /// Bug: the bearer of a join token could make an agent leave by gossip, and then get its identity.
    /// </summary>
    [Fact]
    public async Task Name_of_an_absent_agent_with_a_token_is_rejected()
    {
        var token = new AclToken { NodeIdentities = [new() { NodeName = "absent", Datacenter = "dc1" }] };
        await _server.CallAsync(
            AclMethods.TokenSet,
            new()
            {
                Token = Management,
                AclToken = token,
                Create = true,
            }
        );

        Assert.Contains(
            "refers to the node",
            (await JoinAsync(ForClients, "absent")).Error?.Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Join_is_rejected_if_a_templated_policy_or_JSON_policy_already_uses_the_node_name()
    {
        var role = new AclRole
        {
            Name = "r",
            TemplatedPolicies =
            [
                new()
                {
                    TemplateName = "builtin/node",
                    TemplateVariables = new() { Name = "db1" },
                },
            ],
        };
        var policy = new AclPolicy { Name = "p", Rules = """{"node": {"DB2": {"policy": "write"}}}""" };
        await _server.CallAsync(AclMethods.RoleSet, new() { Token = Management, Role = role });
        await _server.CallAsync(AclMethods.PolicySet, new() { Token = Management, Policy = policy });

        Assert.NotNull((await JoinAsync(ForClients, "db1")).Error);
        Assert.NotNull((await JoinAsync(ForClients, "db2")).Error);
        Assert.Null((await JoinAsync(ForClients, "db")).Error);
    }

    [Fact]
    public async Task Only_one_of_many_concurrent_joins_gets_the_same_name() =>
        Assert.Single(
            await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => JoinAsync(ForClients, "new"))),
            static it => it.Error is null
        );

    [Fact]
    public async Task Client_join_token_is_limited_to_1000_joins()
    {
        foreach (var batch in Enumerable.Range(0, 1000).Chunk(50))
        {
            Assert.All(
                await Task.WhenAll(batch.Select(it => JoinAsync(ForClients, $"n{it}"))),
                static it => Assert.Null(it.Error)
            );
        }

        Assert.Contains(
            "Create a new join token",
            (await JoinAsync(ForClients, "new")).Error?.Text,
            StringComparison.Ordinal
        );
    }

    /// <summary>
    /// Bug: a join token for servers handed out the CA's private key up to 1,000 times, and without a log line.
    /// </summary>
    [Fact]
    public async Task Server_join_token_admits_only_two_of_many_concurrent_joins_and_logs_both()
    {
        var results = await Task.WhenAll(Enumerable.Range(0, 10).Select(it => JoinAsync(ForServers, $"s{it}", true)));

        Assert.Equal(2, results.Count(static it => it.Error is null));
        Assert.Equal(
            2,
            _log.Lines.Count(it => it.Text.Contains("role=server from=10.0.0.7", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task Revoking_a_server_does_not_revive_its_used_up_join_token()
    {
        Assert.Null((await JoinAsync(ForServers, "first", true)).Error);
        await RevokeAsync(MachineTokens.DeriveAgentAccessor("first"));
        Assert.Null((await JoinAsync(ForServers, "second", true)).Error);
        await RevokeAsync(MachineTokens.DeriveAgentAccessor("second"));

        Assert.Contains("used up", (await JoinAsync(ForServers, "third", true)).Error?.Text, StringComparison.Ordinal);
        Assert.Null((await JoinAsync(ForClients, "third", false)).Error);
    }

    [Theory]
    [InlineData(true, null, 2)]
    [InlineData(false, null, 1000)]
    [InlineData(true, 4, 4)]
    public void Join_token_stores_its_maximum_number_of_joins(bool isServer, int? count, int expected) =>
        Assert.Equal(
            expected,
            MachineTokens.ReadCount(MachineTokens.CreateJoinToken(ForServers, isServer, default, count), isServer)
        );

    /// <summary>Bug: the last word counted, so a remark let a used-up join token admit more nodes.</summary>
    [Theory]
    [InlineData(" (used up)")]
    [InlineData(", see ticket 500")]
    public void Remark_does_not_change_the_maximum_number_of_joins(string remark)
    {
        var token = MachineTokens.CreateJoinToken(ForClients, isServer: false, default, count: 3);

        Assert.Equal(
            3,
            MachineTokens.ReadCount(token with { Description = token.Description + remark }, isServer: false)
        );
    }

    [Fact]
    [FuzzTarget(typeof(JoinToken))]
    public void Broken_join_token_is_rejected()
    {
        var text = $"praetor1+client+dc1+{ForClients}+{JoinToken.ComputePin("")}+10.0.0.1:8300+[::1]:8300";
        Assert.Equal(text, JoinToken.Parse(text)?.Text);
        DecoderFuzz.RunTexts([text], static broken => JoinToken.Parse(broken) is not null);
    }

    public async ValueTask InitializeAsync()
    {
        _server = await RunningServer.StartEncryptedAsync(
            RunningServer.Settings with
            {
                Acl = new()
                {
                    Enabled = true,
                    DefaultPolicy = "deny",
                    InitialManagement = Management,
                },
            },
            seams => seams with { CAKey = "the key", Time = _clock, Loggers = _log }
        );
        foreach (var secret in new[] { ForClients, ForServers })
        {
            var token = MachineTokens.CreateJoinToken(secret, secret == ForServers, GoDuration.FromSeconds(3600));
            await _server.CallAsync(
                AclMethods.TokenSet,
                new()
                {
                    Token = Management,
                    AclToken = token,
                    Create = true,
                }
            );
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _log.Dispose();
    }

    private async Task<RpcResult<Admission>> JoinAsync(
        string token,
        string node,
        bool isServer = false,
        string nonce = ""
    ) =>
        await _server.TryAsync(
            MachineMethods.Join,
            new()
            {
                Token = token,
                Node = node,
                IsServer = isServer,
                Nonce = nonce,
                Source = "10.0.0.7",
            }
        );

    private Task<string> RevokeAsync(string accessor) =>
        _server.CallAsync(AclMethods.TokenDelete, new() { Token = Management, TokenID = accessor });

    private async Task RestoreAsync(byte[] archive) =>
        Assert.Null(
            await _server.Snapshots.RestoreAsync(new() { Token = Management }, new MemoryStream(archive), default)
        );

    private async Task<bool> GetsGossipKeysAsync(string node, Admission admission) =>
        await _server.TryAsync(MachineMethods.GossipKeys, new() { Node = node, Token = admission.AgentToken })
            is { Error: null };

    private async Task<RpcError?> RegisterAsync(string node, string token) =>
        (
            await _server.TryAsync(
                CatalogMethods.Register,
                new()
                {
                    Token = token,
                    Node = node,
                    Address = "10.0.0.1",
                }
            )
        ).Error;

    private sealed class ShiftedClock : TimeProvider
    {
        public TimeSpan Shift { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Shift;
    }
}
