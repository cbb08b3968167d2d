using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Acl.Tests.Tokens;

/// <summary>
/// A client agent's resolver in simulated time. Permissions are shown as those of the keys a, b and c that may be read.
/// </summary>
public sealed class TokenResolverTests
{
    private readonly SimWorld _world = new(1);
    private readonly ScriptedServers _servers;
    private AclSettings _settings = new()
    {
        Enabled = true,
        DefaultPolicy = "deny",
        RoleTtl = TimeSpan.FromSeconds(30),
    };

    public TokenResolverTests() => _servers = new ScriptedServers(_world);

    [Fact]
    public void Requests_share_the_calls_and_each_reply_has_its_own_time_to_live()
    {
        _settings = _settings with { PolicyTtl = TimeSpan.FromSeconds(10) };
        Run(async tokens =>
        {
            Assert.Equal(["a", "a"], await Task.WhenAll(ReadableAsync(tokens), ReadableAsync(tokens)));
            _servers.Policy = _servers.Policy with { Rules = """key "c" { policy = "read" }""" };
            await PassAsync(9);
            Assert.Equal("a", await ReadableAsync(tokens));
            await PassAsync(2);
            Assert.Equal("c", await ReadableAsync(tokens));
            Assert.Equal(
                ["ACL.TokenRead", "ACL.RoleResolve", "ACL.PolicyResolve", "ACL.PolicyResolve"],
                _servers.Calls
            );
        });
    }

    [Theory]
    [InlineData("allow", "deny", "abc", "abc")]
    [InlineData("deny", "allow", "", "")]
    [InlineData("extend-cache", "deny", "a", "")]
    [InlineData("extend-cache", "allow", "ac", "abc")]
    [InlineData("async-cache", "deny", "a", "")]
    public void Down_policy_decides_while_no_server_responds(
        string down,
        string byDefault,
        string known,
        string unknown
    )
    {
        _settings = _settings with { DownPolicy = down, DefaultPolicy = byDefault };
        Run(async tokens =>
        {
            await ReadableAsync(tokens);
            _servers.Error = WellKnownErrors.NoServers;
            for (var round = 0; round < 3; round++)
            {
                await PassAsync(31);
                Assert.Equal((known, unknown), (await ReadableAsync(tokens), await ReadableAsync(tokens, "other")));
            }

            Assert.False(
                (await tokens.ResolveAsync("other", default)).Value.Allows(AclResource.Acl, AclAccess.Read, "")
            );
            _servers.Error = null;
            Assert.Equal("ACL not found", await ReadableAsync(tokens, "other"));
        });
    }

    [Theory]
    [InlineData("extend-cache", "ACL not found")]
    [InlineData("async-cache", "a")]
    public void Deleted_token_leaves_the_cache_and_does_not_return_in_an_outage(string down, string firstResponse)
    {
        _settings = _settings with { DownPolicy = down };
        Run(async tokens =>
        {
            await ReadableAsync(tokens);
            _servers.Token = AclToken.Empty;
            await PassAsync(31);
            Assert.Equal(firstResponse, await ReadableAsync(tokens));
            await PassAsync(1);
            Assert.Equal("ACL not found", await ReadableAsync(tokens));
            _servers.Error = WellKnownErrors.NoServers;
            Assert.Equal("", await ReadableAsync(tokens));
        });
    }

    [Fact]
    public void Cached_token_works_while_servers_hang_and_until_their_late_response_rejects_it() =>
        Run(async tokens =>
        {
            await ReadableAsync(tokens);
            (_servers.ResponseDelay, _servers.Token) = (TimeSpan.FromSeconds(20), AclToken.Empty);
            await PassAsync(31);

            Assert.Equal("a", await ReadableAsync(tokens));
            var before = _world.GetTimestamp();
            Assert.Equal(("a", before), (await ReadableAsync(tokens), _world.GetTimestamp()));

            await PassAsync(20);
            Assert.Equal("ACL not found", await ReadableAsync(tokens));
        });

    [Fact]
    public void Client_cannot_trigger_the_down_policy_with_a_rate_limit_or_a_huge_secret()
    {
        _settings = _settings with { DownPolicy = "allow" };
        Run(async tokens =>
        {
            _servers.Error = WellKnownErrors.RateLimited;
            Assert.Equal(WellKnownErrors.RateLimited, await ReadableAsync(tokens));
            _servers.Error = "EOF";
            Assert.Equal("ACL not found", await ReadableAsync(tokens, new string('x', 100_000)));
        });
    }

    [Fact]
    public void Cached_token_expires_on_time_and_ends_its_watch() =>
        Run(async tokens =>
        {
            _servers.Token = _servers.Token with { ExpirationTime = GoTime.From(_world.GetUtcNow().AddSeconds(50)) };
            using var watch = tokens.Watch(
                ScriptedServers.Secret,
                (await tokens.ResolveAsync(ScriptedServers.Secret, default)).Value
            );
            await PassAsync(49);
            Assert.Equal(("a", false), (await ReadableAsync(tokens), watch.Changed.IsCancellationRequested));
            await PassAsync(1);
            Assert.Equal("ACL not found", await ReadableAsync(tokens));
            await PassAsync(1);
            Assert.True(watch.Changed.IsCancellationRequested);
        });

    [Fact]
    public void Resolver_is_idle_after_the_last_watch_ends_and_a_later_watch_works() =>
        Run(async tokens =>
        {
            var permissions = (await tokens.ResolveAsync(ScriptedServers.Secret, default)).Value;
            tokens.Watch(ScriptedServers.Secret, permissions).Dispose();
            var steps = _world.Steps;
            await PassAsync(100);
            Assert.InRange(_world.Steps - steps, 1, 10);

            using var watch = tokens.Watch(ScriptedServers.Secret, permissions);
            _servers.Policy = _servers.Policy with { Rules = "" };
            await PassAsync(1);
            Assert.True(watch.Changed.IsCancellationRequested);
        });

    [Fact]
    public void Tokens_with_the_same_policy_share_its_text() =>
        Run(async tokens =>
        {
            var first = (await tokens.ResolveAsync(ScriptedServers.Secret, default)).Value;
            _servers.Token = _servers.Token with { SecretID = "second" };
            _servers.Policy = _servers.Policy with { Rules = new string(_servers.Policy.Rules.AsSpan()) };
            var second = (await tokens.ResolveAsync("second", default)).Value;

            Assert.Same(Assert.Single(first.Sources).Text, Assert.Single(second.Sources).Text);
        });

    [Fact]
    public void Client_agent_evicts_an_unused_token_after_two_cache_generations()
    {
        _settings = _settings with { TokenTtl = TimeSpan.FromHours(1) };
        Run(async tokens =>
        {
            for (var number = 0; number <= 2 * 10_240; number++)
            {
                _servers.Token = new AclToken { SecretID = $"token-{number}" };
                await tokens.ResolveAsync(_servers.Token.SecretID, default);
            }

            Assert.Equal("ACL not found", await ReadableAsync(tokens, "token-0"));
        });
    }

    [Fact]
    public void New_token_is_found_although_a_follower_lags() =>
        Run(async tokens =>
        {
            _servers.FollowersLag = true;
            Assert.Equal("a", await ReadableAsync(tokens));
        });

    [Fact]
    public void Token_is_read_again_when_a_server_rejects_its_cached_role()
    {
        _settings = _settings with { RoleTtl = TimeSpan.Zero };
        Run(async tokens =>
        {
            await ReadableAsync(tokens);
            _servers.Token = _servers.Token with { Roles = null };
            Assert.Equal("", await ReadableAsync(tokens));
        });
    }

    [Fact]
    public void Policies_and_identities_limited_to_another_datacenter_give_no_permissions() =>
        Run(async tokens =>
        {
            _servers.Policy = _servers.Policy with { Datacenters = ["dc2"] };
            _servers.Token = _servers.Token with
            {
                ServiceIdentities =
                [
                    new() { ServiceName = "here" },
                    new() { ServiceName = "there", Datacenters = ["dc2"] },
                ],
                NodeIdentities =
                [
                    new() { NodeName = "near", Datacenter = "dc1" },
                    new() { NodeName = "far", Datacenter = "dc2" },
                ],
                TemplatedPolicies =
                [
                    new() { TemplateName = "builtin/dns", Datacenters = ["dc1"] },
                    new() { TemplateName = "builtin/nomad-server", Datacenters = ["dc2"] },
                ],
            };
            Assert.Equal(
                ["here", "near", "builtin/dns"],
                (await tokens.ResolveAsync(ScriptedServers.Secret, default)).Value.Sources.Select(source => source.Name)
            );

            (_servers.Token, _servers.Datacenter) = (_servers.Token with { Local = true }, "dc2");
            await PassAsync(31);
            Assert.Equal("Permission denied: This is a local token in datacenter \"dc2\"", await ReadableAsync(tokens));
        });

    /// <summary>
    /// No change alters the rules here, but a stream that shares the responses of other datacenters must end.
    /// </summary>
    [Theory]
    [InlineData("local")]
    [InlineData("policy")]
    [InlineData("service")]
    [InlineData("node")]
    [InlineData("template")]
    public void Permissions_count_as_changed_once_the_token_is_limited_to_a_datacenter(string limited) =>
        Run(async tokens =>
        {
            var before = (await tokens.ResolveAsync(ScriptedServers.Secret, default)).Value;
            _servers.Policy = _servers.Policy with { Datacenters = limited == "policy" ? ["dc1"] : null };
            _servers.Token = _servers.Token with
            {
                Local = limited == "local",
                ServiceIdentities = limited == "service" ? [new() { ServiceName = "s", Datacenters = ["dc2"] }] : null,
                NodeIdentities = limited == "node" ? [new() { NodeName = "n", Datacenter = "dc2" }] : null,
                TemplatedPolicies =
                    limited == "template" ? [new() { TemplateName = "builtin/dns", Datacenters = ["dc2"] }] : null,
            };
            await PassAsync(31);

            Assert.True(before.HoldsInAllDatacenters);
            Assert.Equal("a", await ReadableAsync(tokens));
            Assert.False(await tokens.StillHasAsync(ScriptedServers.Secret, before, default));
        });

    [Fact]
    public void Permissions_under_default_allow_are_not_assumed_for_other_datacenters()
    {
        _settings = _settings with { DefaultPolicy = "allow" };
        Run(async tokens =>
            Assert.False((await tokens.ResolveAsync(ScriptedServers.Secret, default)).Value.HoldsInAllDatacenters)
        );
    }

    [Fact]
    public void Policy_that_cannot_be_parsed_gives_no_permissions() =>
        Run(async tokens =>
        {
            _servers.Policy = _servers.Policy with { Rules = "key {" };
            Assert.StartsWith("failed to parse \"p\"", await ReadableAsync(tokens), StringComparison.Ordinal);
        });

    [Fact]
    public void Client_allows_everything_only_while_its_servers_have_ACLs_disabled() =>
        Run(async tokens =>
        {
            _servers.Error = WellKnownErrors.AclDisabled;
            Assert.Equal("abc", await ReadableAsync(tokens));
            _servers.Error = null;
            await PassAsync(31);
            Assert.Equal("a", await ReadableAsync(tokens));
        });

    /// <summary>Bug: after a visit to a server without ACLs, the agent allowed everything for another 30 seconds.</summary>
    [Fact]
    public void No_decision_survives_a_move_to_another_cluster() =>
        Run(async tokens =>
        {
            _servers.Error = WellKnownErrors.AclDisabled;
            Assert.Equal("abc", await ReadableAsync(tokens));

            _servers.Error = null;
            tokens.ForgetAll();
            Assert.Equal("a", await ReadableAsync(tokens));

            _servers.Error = "ACL not found";
            tokens.ForgetAll();
            Assert.Equal("ACL not found", await ReadableAsync(tokens));
        });

    [Fact]
    public void Recovery_token_needs_no_server_and_reaches_only_its_agent() =>
        Run(async tokens =>
        {
            tokens.AgentTokens.Set(AgentTokenKind.AgentRecovery, "rescue");
            var permissions = (await tokens.ResolveAsync("rescue", default)).Value;
            Assert.True(permissions.Allows(AclResource.Agent, AclAccess.Write, "alpha"));
            Assert.False(permissions.Allows(AclResource.Agent, AclAccess.Read, "beta"));
            Assert.Empty(_servers.Calls);

            tokens.AgentTokens.Set(AgentTokenKind.AgentRecovery, "");
            Assert.Equal("ACL not found", await ReadableAsync(tokens, "rescue"));
            Assert.True((await tokens.ResolveAsync("", default)).Value.IsAnonymous);
            Assert.Equal("Cannot resolve root ACL", await ReadableAsync(tokens, "manage"));
        });

    private static async Task<string> ReadableAsync(TokenResolver tokens, string secret = ScriptedServers.Secret) =>
        (await tokens.ResolveAsync(secret, default)).Match(
            permissions =>
                string.Concat("abc".Where(key => permissions.Allows(AclResource.Key, AclAccess.Read, $"{key}"))),
            error => error.Text
        );

    private Task PassAsync(int seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), _world);

    private void Run(Func<TokenResolver, Task> test) =>
        _world.Run(
            async () =>
            {
                using var tokens = new TokenResolver(
                    _settings,
                    new TokenSeams
                    {
                        NodeName = "alpha",
                        Datacenter = "dc1",
                        Servers = _servers,
                        ServersDatacenter = "dc1",
                        AgentTokens = new AgentTokens(),
                        Time = _world,
                        Loggers = NullLoggerFactory.Instance,
                    }
                );
                await await Task.WhenAny(tokens.RunAsync(CancellationToken.None), test(tokens));
            },
            TimeSpan.FromHours(1)
        );
}
