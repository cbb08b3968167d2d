using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace Praetor.Packages.Tests.Api;

public sealed class AclTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    private readonly PraetorClient _client = agent.Client;
    private readonly AclClient _acl = agent.Client.Acl;

    [Fact]
    public async Task Policy_keeps_its_other_fields_when_one_is_changed()
    {
        var id = (
            await _acl.CreatePolicyAsync(
                new()
                {
                    Name = "edited",
                    Description = "old",
                    Rules = "operator = \"read\"",
                    Datacenters = ["dc1"],
                }
            )
        ).Id;
        var before = await _client.GetContentAsync($"/v1/acl/policy/{id}");

        var policy = (await _acl.GetPolicyAsync(id)).Value!;
        policy.Description = "new";
        await _acl.UpdatePolicyAsync(id, policy);

        Assert.Equal(before.Replace("\"old\"", "\"new\""), await _client.GetContentAsync($"/v1/acl/policy/{id}"));
        await _acl.DeletePolicyAsync(id);
        Assert.DoesNotContain((await _acl.ListPoliciesAsync()).Value, it => it.Id == id);
    }

    [Fact]
    public async Task Token_keeps_its_other_fields_when_one_is_changed()
    {
        var role = await _acl.CreateRoleAsync(new() { Name = "linked" });
        var created = await _acl.CreateTokenAsync(
            new()
            {
                Description = "old",
                Policies = [new() { Name = "global-management" }],
                Roles = [new() { Id = role.Id }],
                ServiceIdentities = [new() { ServiceName = "web", Datacenters = ["dc1"] }],
                ExpirationTtl = TimeSpan.FromHours(1),
            }
        );
        Assert.Equal(3600, (created.ExpirationTime - created.CreateTime)!.Value.TotalSeconds, tolerance: 0.001);
        var path = $"/v1/acl/token/{created.AccessorId}";
        var before = await _client.GetContentAsync(path);

        var token = (await _acl.GetTokenAsync(created.AccessorId)).Value!;
        token.Description = "new";
        await _acl.UpdateTokenAsync(token.AccessorId, token);

        Assert.Equal(before.Replace("\"old\"", "\"new\""), await _client.GetContentAsync(path));
        Assert.Equal("new", (await _acl.GetOwnTokenAsync(new() { Token = token.SecretId })).Value.Description);
        var clone = await _acl.CloneTokenAsync(token.AccessorId, new() { Description = "clone" });
        await _acl.DeleteTokenAsync(token.AccessorId);
        var remaining = Assert.Single((await _acl.ListTokensAsync(new() { Role = role.Id })).Value);
        Assert.Equal((clone.AccessorId, "clone"), (remaining.AccessorId, remaining.Description));
    }

    [Fact]
    public async Task Watch_follows_a_role_until_it_is_deleted()
    {
        var role = await _acl.CreateRoleAsync(new() { Name = "watched", Description = "1" });
        using var limit = new CancellationTokenSource(Eventually.Limit);
        var watch = _client.WatchAsync(
            (it, query, token) => it.Acl.GetRoleByNameAsync("watched", query, token),
            null,
            limit.Token
        );
        role.Description = "2";
        List<string?> seen = [];

        await foreach (var found in watch.Select(it => it.Value?.Description).TakeWhile(it => it is not null))
        {
            if (!seen.Contains(found))
            {
                seen.Add(found);
                Task write = found == "1" ? _acl.UpdateRoleAsync(role.Id, role) : _acl.DeleteRoleAsync(role.Id);
                await write;
            }
        }

        Assert.Equal(["1", "2"], seen);
        Assert.Null((await _acl.GetRoleAsync(role.Id)).Value);
    }

    [Fact]
    public Task Second_bootstrap_is_denied() => Assert.ThrowsAsync<PraetorDeniedException>(() => _acl.BootstrapAsync());

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Login_returns_a_token_that_works_until_the_logout()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var config = new JsonObject
        {
            ["JWTValidationPubKeys"] = new JsonArray(key.ExportSubjectPublicKeyInfoPem()),
            ["JWTSupportedAlgs"] = new JsonArray("ES256"),
        };
        await _acl.CreateAuthMethodAsync(
            new()
            {
                Name = "ci",
                Type = "jwt",
                MaxTokenTtl = TimeSpan.FromMinutes(90),
                Config = config,
            }
        );
        var rule = await _acl.CreateBindingRuleAsync(
            new()
            {
                AuthMethod = "ci",
                BindType = "service",
                BindName = "a",
            }
        );
        rule.BindName = "build";
        await _acl.UpdateBindingRuleAsync(rule.Id, rule);
        await _acl.UpdateAuthMethodAsync("ci", (await _acl.GetAuthMethodAsync("ci")).Value!);

        var token = await _acl.LoginAsync(
            new() { AuthMethod = "ci", BearerToken = CreateJwt(key) },
            new() { Token = "" }
        );

        Assert.Equal(TimeSpan.FromMinutes(90), Assert.Single((await _acl.ListAuthMethodsAsync()).Value).MaxTokenTtl);
        Assert.True(
            (
                await _acl.ExplainPermissionAsync(
                    "service",
                    "write",
                    new() { Name = "build", AccessorId = token.AccessorId }
                )
            )
                .Value
                .Allow
        );
        Assert.Equal("deny", (await _acl.GetExpandedTokenAsync(token.AccessorId)).Value?.AgentAclDefaultPolicy);
        await _acl.LogoutAsync(new() { Token = token.SecretId });
        await Assert.ThrowsAsync<PraetorDeniedException>(() => _acl.GetOwnTokenAsync(new() { Token = token.SecretId }));
        await _acl.DeleteAuthMethodAsync("ci");
        Assert.Null((await _acl.GetBindingRuleAsync(rule.Id)).Value);
        Assert.Null((await _acl.GetTokenAsync(token.AccessorId)).Value);
        Assert.Null((await _acl.GetTemplatedPolicyAsync("missing")).Value);
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Templated_policy_is_previewed() =>
        Assert.Contains(
            "service \"web\"",
            (await _acl.PreviewTemplatedPolicyAsync("builtin/service", new() { Name = "web" })).Rules
        );

    internal static string CreateJwt(ECDsa key)
    {
        var claims = $$"""{"sub":"build","exp":{{DateTimeOffset.UtcNow.AddMinutes(2).ToUnixTimeSeconds()}}}""";
        var signed = $"{Encode("""{"alg":"ES256"}""")}.{Encode(claims)}";
        var signature = key.SignData(Encoding.UTF8.GetBytes(signed), HashAlgorithmName.SHA256);
        return $"{signed}.{Base64Url.EncodeToString(signature)}";

        static string Encode(string json) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(json));
    }
}
