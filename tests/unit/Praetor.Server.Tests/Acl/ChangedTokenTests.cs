using Praetor.Acl.Tokens;
using Praetor.Model.Acl;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.Server.Tests.Running;
using Praetor.State;
using Praetor.State.Watches;
using Xunit;

namespace Praetor.Server.Tests.Acl;

/// <summary>
/// What happens to requests, also those that wait, when their token changes. The token has one policy through one role.
/// </summary>
public sealed class ChangedTokenTests : IAsyncLifetime
{
    private const string Management = "11111111-2222-4333-8444-555555555555";
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private RunningServer _server = null!; // Set by InitializeAsync.
    private AclPolicy _policy = new() { Name = "p" };
    private AclRole _role = AclRole.Empty;
    private AclToken _token = AclToken.Empty;

    public async ValueTask InitializeAsync()
    {
        _server = await RunningServer.StartAsync(
            RunningServer.Settings with
            {
                Acl = new AclSettings
                {
                    Enabled = true,
                    DefaultPolicy = "deny",
                    InitialManagement = Management,
                },
                RpcHoldTimeout = Limit,
            }
        );
        await AllowAsync("a");
        _role = await _server.CallAsync(
            AclMethods.RoleSet,
            new AclRoleSetRequest
            {
                Token = Management,
                Role = new AclRole { Name = "r", Policies = [new AclLink { ID = _policy.ID }] },
            }
        );
        _token = await _server.CallAsync(
            AclMethods.TokenSet,
            new AclTokenSetRequest
            {
                Token = Management,
                Create = true,
                AclToken = new AclToken { Roles = [new AclLink { ID = _role.ID }] },
            }
        );
        await PutAsync("a");
        await PutAsync("b");
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Waiting_list_is_filtered_again_when_a_policy_changes()
    {
        var request = new KeyRequest { Token = _token.SecretID };
        var first = await _server.CallAsync(KvMethods.List, request);
        var waiting = _server.CallAsync(KvMethods.List, request with { MinQueryIndex = first.Index });
        await AllowAsync("b");

        Assert.Equal(["a"], first.Entries?.Select(entry => entry.Key.ToString()));
        Assert.Equal(["b"], (await waiting.WaitAsync(Limit)).Entries?.Select(entry => entry.Key.ToString()));
    }

    [Fact]
    public async Task Waiting_read_never_gets_a_value_that_was_written_after_its_role_was_deleted()
    {
        var request = new KeyRequest { Token = _token.SecretID, Key = "a" };
        var first = await _server.CallAsync(KvMethods.Get, request);
        var waiting = _server.TryAsync(KvMethods.Get, request with { MinQueryIndex = first.Index }).AsTask();
        await _server.CallAsync(
            AclMethods.RoleDelete,
            new AclRoleDeleteRequest { Token = Management, RoleID = _role.ID }
        );
        await PutAsync("a", flags: 1);

        Assert.EndsWith(
            "lacks permission 'key:read' on \"a\"",
            (await waiting.WaitAsync(Limit)).Error?.Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Query_and_subscription_end_when_the_token_is_deleted()
    {
        var waiting = _server
            .TryAsync(
                KvMethods.Get,
                new KeyRequest
                {
                    Token = _token.SecretID,
                    Key = "a",
                    MinQueryIndex = 1_000_000,
                }
            )
            .AsTask();
        await using var events = _server
            .Subscriptions.SubscribeAsync(
                new SubscribeRequest
                {
                    Topic = SubscriptionTopic.ServiceHealth,
                    Key = "web",
                    Token = _token.SecretID,
                },
                default
            )
            .GetAsyncEnumerator();
        Assert.True(await events.MoveNextAsync());
        var next = events.MoveNextAsync().AsTask();
        await _server.CallAsync(
            AclMethods.TokenDelete,
            new AclTokenDeleteRequest { Token = Management, TokenID = _token.AccessorID }
        );

        Assert.Equal("ACL not found", (await waiting.WaitAsync(Limit)).Error?.Text);
        Assert.True(await next.WaitAsync(Limit));
        Assert.Equal(new SubscriptionEnd(CallStatus.MustReset), events.Current);
    }

    /// <summary>
    /// Bug: after each login or other write of a token, the tokens of all waiting requests were looked up again.
    /// </summary>
    [Fact]
    public async Task Cached_permissions_are_invalidated_by_a_write_to_their_own_token_but_not_to_another_token()
    {
        var write = new AclTokenSetRequest { Token = Management, AclToken = AclToken.Empty };
        Assert.True((await _server.Tokens.ResolveAsync(_token.SecretID, default)).TryGet(out var before, out _));
        await _server.CallAsync(AclMethods.TokenSet, write with { Create = true });
        Assert.True((await _server.Tokens.ResolveAsync(_token.SecretID, default)).TryGet(out var after, out _));
        Assert.Same(before, after);

        await _server.CallAsync(AclMethods.TokenSet, write with { AclToken = _token with { Roles = null } });
        await _server.CallAsync(AclMethods.TokenSet, write with { Create = true });
        var read = await _server.TryAsync(KvMethods.Get, new KeyRequest { Token = _token.SecretID, Key = "a" });
        Assert.Equal(RpcErrorKind.PermissionDenied, read.Error?.Kind);
    }

    /// <summary>Bug: the update was validated before the deletion was applied, and brought the policy back.</summary>
    [Fact]
    public async Task Update_does_not_bring_back_a_policy_that_is_deleted_at_the_same_time()
    {
        for (var round = 0; round < 20; round++)
        {
            var write = new AclPolicySetRequest
            {
                Token = Management,
                Policy = new AclPolicy { Name = "raced" },
            };
            var policy = await _server.CallAsync(AclMethods.PolicySet, write);

            var deleting = _server.CallAsync(
                AclMethods.PolicyDelete,
                new() { Token = Management, PolicyID = policy.ID }
            );
            await _server.TryAsync(AclMethods.PolicySet, write with { Policy = policy });
            await deleting;

            var read = await _server.CallAsync(
                AclMethods.PolicyRead,
                new() { Token = Management, PolicyID = policy.ID }
            );
            Assert.Null(read.Policy);
        }
    }

    /// <summary>
    /// Bug: the debug line of a blocking query on <c>/v1/acl/token/self</c> named the key that had changed, which is
    /// the secret.
    /// </summary>
    [Fact]
    public async Task Wake_up_reason_of_a_blocking_query_does_not_contain_the_token_secret()
    {
        var store = new StateStore();
        using var watch = new WatchSet();
        store.View().AclTokenBySecret(_token.SecretID, watch);
        var changed = watch.Changed;
        using (var transaction = store.Begin(1))
        {
            transaction.SetAclToken(_token with { Roles = null }, AclTokenSetEntry.Empty);
            transaction.Commit();
        }

        await changed.WaitAsync(Limit);
        Assert.Equal("AclTokens", watch.ChangedRange);
    }

    private async Task AllowAsync(string key) =>
        _policy = await _server.CallAsync(
            AclMethods.PolicySet,
            new AclPolicySetRequest
            {
                Token = Management,
                Policy = _policy with { Rules = $$"""key "{{key}}" { policy = "read" }""" },
            }
        );

    private Task<bool> PutAsync(string key, ulong flags = 0) =>
        _server.CallAsync(
            KvMethods.Apply,
            new KvsRequest
            {
                Token = Management,
                Op = KvOp.Set,
                Entry = new DirEntry { Key = key, Flags = flags },
            }
        );
}
