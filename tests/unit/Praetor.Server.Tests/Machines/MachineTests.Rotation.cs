using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Machines;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rotation;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Server.Tests.Machines;

// `join -repair -new-token` and `acl token revoke-older`.
public sealed partial class MachineTests
{
    private const string Next = "55555555-2222-4333-8444-555555555555";

    [Fact]
    public async Task New_token_replaces_the_old_one_once_for_each_join_token()
    {
        var old = (await JoinAsync(ForServers, "web", isServer: true)).Value.AgentToken;
        var node = new RepairedNode
        {
            AgentToken = old,
            NextAgentToken = Next,
            ReplacesToken = true,
            IsDryRun = true,
        };
        Assert.Equal(old, (await RepairAsync(ForClients, "web", node)).Value.AgentToken);
        var invitation = await InviteAsync();

        var replaced = (await RepairAsync(invitation, "web", node)).Value;

        Assert.Equal((Next, true, ""), (replaced.AgentToken, replaced.HasNewToken, replaced.AuthorityKey));
        Assert.Null(await RegisterAsync("web", Next));
        Assert.NotNull(await RegisterAsync("web", old));
        var repeated = node with { AgentToken = Next, NextAgentToken = "66666666-2222-4333-8444-555555555555" };
        Assert.Equal(Next, (await RepairAsync(invitation, "web", repeated)).Value.AgentToken);
    }

    [Fact]
    public async Task Rejected_replacement_leaves_the_token_valid()
    {
        var old = (await JoinAsync(ForClients, "web")).Value.AgentToken;
        var other = (await JoinAsync(ForClients, "other")).Value.AgentToken;
        var node = new RepairedNode
        {
            AgentToken = old,
            NextAgentToken = Next,
            ReplacesToken = true,
        };
        var invitation = await InviteAsync();

        Assert.Matches("join token has expired", (await RepairAsync("", "web", node)).Error?.Text);
        Assert.Matches(
            "no valid agent token",
            (await RepairAsync(invitation, "web", node with { AgentToken = other })).Error?.Text
        );
        Assert.Matches(
            "unused UUID",
            (await RepairAsync(invitation, "web", node with { NextAgentToken = other })).Error?.Text
        );
        Assert.Matches(
            "unused UUID",
            (await RepairAsync(invitation, "web", node with { NextAgentToken = "" })).Error?.Text
        );
        Assert.Null(await RegisterAsync("web", old));
    }

    [Fact]
    public async Task Lost_reply_is_recovered_with_the_next_secret_but_not_with_the_old_one()
    {
        var node = new RepairedNode { AgentToken = (await JoinAsync(ForClients, "web")).Value.AgentToken };
        var invitation = await InviteAsync();
        await RepairAsync(invitation, "web", node with { NextAgentToken = Next, ReplacesToken = true });

        Assert.Equal(Next, (await RepairAsync("", "web", node with { NextAgentToken = Next })).Value.AgentToken);
        Assert.NotNull((await RepairAsync(invitation, "web", node)).Error);
    }

    [Fact]
    public async Task Revoke_older_ends_all_older_secrets_and_guards_restores()
    {
        var old = (await JoinAsync(ForClients, "web")).Value.AgentToken;
        var archive = await _server.SaveAsync(Management);
        var serverSecret = _server.ManagementSecret;
        var request = await BeginRotationAsync();
        Assert.Equal(4, (await _server.CallAsync(RotationMethods.RevokeOlderTokens, request)).Tokens?.Count);
        Assert.Null(await RegisterAsync("web", old));

        request = request with { Apply = true, Force = true };
        Assert.True((await _server.CallAsync(RotationMethods.RevokeOlderTokens, request)).Applied);

        Assert.NotNull(await RegisterAsync("web", old));
        Assert.NotNull(await RegisterAsync("web", Management));
        Assert.Null(_server.Tokens.ResolveServerSecret(serverSecret));
        Assert.NotNull(_server.Tokens.ResolveServerSecret(_server.ManagementSecret));
        Assert.False((await _server.CallAsync(RotationMethods.RevokeOlderTokens, request)).Applied);
        Assert.Null(await TryRestoreAsync(await _server.SaveAsync(request.Token), request.Token, allows: false));
        Assert.Matches("allow-revoked-tokens", (await TryRestoreAsync(archive, request.Token, allows: false))?.Text);
        Assert.Null(await TryRestoreAsync(archive, request.Token, allows: true));

        // This snapshot has the time of the revocation, and also the tokens that the restore has brought back.
        Assert.NotNull(await TryRestoreAsync(await _server.SaveAsync(Management), Management, allows: false));

        async Task<RpcError?> TryRestoreAsync(byte[] bytes, string token, bool allows)
        {
            using var stream = new MemoryStream(bytes);
            return await _server.Snapshots.RestoreAsync(
                new()
                {
                    Token = token,
                    PraetorForce = true,
                    PraetorAllowRevokedTokens = allows,
                },
                stream,
                default
            );
        }
    }

    [Fact]
    public async Task Revoke_older_rejects_an_older_caller_a_future_time_and_tokens_in_use()
    {
        var request = await BeginRotationAsync() with { Apply = true };

        Assert.Matches("your own ACL token", await RejectAsync(request with { Token = Management, Force = true }));
        Assert.Matches(
            "in the past",
            await RejectAsync(request with { Before = GoTime.From(_clock.GetUtcNow().AddDays(1)) })
        );
        Assert.Matches("^Permission denied", await RejectAsync(request with { Token = ForClients }));
        Assert.Matches("initial_management", await RejectAsync(request));

        async Task<string?> RejectAsync(RevokeOlderRequest rejected) =>
            (await _server.TryAsync(RotationMethods.RevokeOlderTokens, rejected)).Error?.Text;
    }

    [Fact]
    public async Task Older_token_is_in_use_until_its_instance_is_registered_with_the_newer_one()
    {
        var node = _server.Lan.Name;
        await CreateAsync(new() { NodeIdentities = [new() { NodeName = node, Datacenter = "dc1" }] });
        var first = await CreateAsync(
            new() { AccessorID = InstanceAccessors.DeriveFirst("service", "dc1", "c1", "web") }
        );
        await RegisterWithAsync(first);
        var request = await BeginRotationAsync();
        Assert.Equal([$"the node {node}", "the service web on c1"], await ListUsesAsync());

        await CreateAsync(new() { NodeIdentities = [new() { NodeName = node, Datacenter = "dc1" }] });
        var second = await CreateAsync(
            new() { AccessorID = InstanceAccessors.DeriveSecond("service", "dc1", "c1", "web") }
        );
        Assert.Equal(["the service web on c1"], await ListUsesAsync());

        await RegisterWithAsync(second);
        Assert.Empty(await ListUsesAsync());

        async Task<IEnumerable<string>> ListUsesAsync() =>
            ((await _server.CallAsync(RotationMethods.RevokeOlderTokens, request)).Tokens ?? [])
                .Select(static it => it.UsedBy)
                .Where(static it => it.StartsWith("the ", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal);

        Task RegisterWithAsync(AclToken token) =>
            _server.CallAsync(
                CatalogMethods.Register,
                new()
                {
                    Token = Management,
                    Node = "c1",
                    Address = "10.0.0.1",
                    Service = new()
                    {
                        ID = "web",
                        Service = "web",
                        Meta = new Dictionary<string, string>
                        {
                            ["added"] = InstanceAccessors.DeriveFingerprint(token.SecretID),
                        },
                    },
                }
            );
    }

    [Fact]
    public async Task Older_token_that_a_prepared_query_has_captured_is_in_use()
    {
        var captured = await CreateAsync(new() { Description = "captured" });
        await _server.CallAsync(
            PreparedQueryMethods.Apply,
            new()
            {
                Token = Management,
                Op = PreparedQueryOp.Create,
                Query = new()
                {
                    Name = "db",
                    Token = captured.SecretID,
                    Service = new() { Service = "db" },
                },
            }
        );

        var older = await _server.CallAsync(RotationMethods.RevokeOlderTokens, await BeginRotationAsync());

        var listed = Assert.Single(older.Tokens ?? [], it => it.AccessorID == captured.AccessorID);
        Assert.StartsWith("the prepared query ", listed.UsedBy, StringComparison.Ordinal);
    }

    /// <summary>Notes the time, and creates a newer management token for the request.</summary>
    private async Task<RevokeOlderRequest> BeginRotationAsync()
    {
        _clock.Shift += TimeSpan.FromSeconds(1);
        var before = GoTime.From(_clock.GetUtcNow());
        var management = await CreateAsync(new() { Policies = [new() { Name = "global-management" }] });
        return new() { Token = management.SecretID, Before = before };
    }

    private Task<AclToken> CreateAsync(AclToken token) =>
        _server.CallAsync(
            AclMethods.TokenSet,
            new()
            {
                Token = Management,
                AclToken = token,
                Create = true,
            }
        );
}
