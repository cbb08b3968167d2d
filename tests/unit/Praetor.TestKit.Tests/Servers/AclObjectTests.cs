using System.Text;
using Praetor.Acl.Rules;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>
/// Tokens, policies and roles on three simulated servers, where requests that start together are all checked before one
/// is applied.
/// </summary>
public sealed class AclObjectTests
{
    private const string Chosen = "aaaaaaaa-0000-4000-8000-000000000001";

    [Fact]
    public void Only_one_concurrent_create_with_the_same_name_accessor_or_secret_succeeds() =>
        AclDatacenter.Run(async servers =>
        {
            await OneSucceedsAsync(
                servers,
                AclMethods.PolicySet,
                new() { Policy = new() { Name = "p" } },
                "A Policy with Name \"p\" already exists"
            );
            await OneSucceedsAsync(
                servers,
                AclMethods.RoleSet,
                new() { Role = new() { Name = "r" } },
                "A Role with Name \"r\" already exists"
            );
            var token = await OneSucceedsAsync(
                servers,
                AclMethods.TokenSet,
                new()
                {
                    AclToken = new() { SecretID = Chosen },
                    Create = true,
                },
                "SecretID is already in use"
            );
            await servers.DeleteAsync(token);
            await OneSucceedsAsync(
                servers,
                AclMethods.TokenSet,
                new() { AclToken = token, Create = true },
                "AccessorID is already in use"
            );
        });

    [Fact]
    public void Token_cannot_have_its_accessor_as_its_secret() =>
        AclDatacenter.Run(servers =>
            servers.RejectsAsync(
                AclMethods.TokenSet,
                new()
                {
                    AclToken = new() { AccessorID = Chosen, SecretID = Chosen },
                    Create = true,
                },
                "SecretID must differ from AccessorID"
            )
        );

    [Fact]
    public void Update_does_not_bring_back_a_token_that_is_deleted_at_the_same_time() =>
        AclDatacenter.Run(async servers =>
        {
            var token = await servers.CreateAsync(new());
            var update = new AclTokenSetRequest { AclToken = token with { Description = "changed" } };
            await Task.WhenAll(
                servers.CallAsync(AclMethods.TokenSet, update),
                servers.CallAsync(AclMethods.TokenSet, update)
            );

            await Task.WhenAll(
                servers.DeleteAsync(token),
                servers.RejectsAsync(AclMethods.TokenSet, update, "Cannot find token")
            );

            Assert.False(await servers.StoresAsync(token));
        });

    [Fact]
    public void Bootstrap_succeeds_once_and_once_more_for_each_reset_file() =>
        AclDatacenter.Run(
            async servers =>
            {
                var first = await OneSucceedsAsync(
                    servers,
                    AclMethods.BootstrapTokens,
                    new(),
                    "ACL bootstrap no longer allowed (reset index: "
                );
                var disk = servers.Leader.Disk;
                Reset("1");
                await servers.RejectsAsync(
                    AclMethods.BootstrapTokens,
                    new(),
                    $"(specified 1, reset index: {first.CreateIndex})"
                );
                Reset("no number");
                await servers.RejectsAsync(AclMethods.BootstrapTokens, new(), "no longer allowed");

                Reset($"{first.CreateIndex}\n");
                await servers.RejectsAsync(
                    AclMethods.BootstrapTokens,
                    new() { BootstrapSecret = "root" },
                    "not a valid UUID"
                );
                var second = await OneSucceedsAsync(servers, AclMethods.BootstrapTokens, new(), "reset index");

                await servers.CallAsync(
                    AclMethods.TokenDelete,
                    new() { Token = second.SecretID, TokenID = first.AccessorID }
                );
                Assert.False(disk.FileExists("acl-bootstrap-reset"));

                void Reset(string text)
                {
                    using var file = disk.OpenAppend("acl-bootstrap-reset");
                    file.Truncate(0);
                    file.Append(Encoding.UTF8.GetBytes(text));
                }
            },
            AclDatacenter.Settings with
            {
                InitialManagement = "",
            }
        );

    [Fact]
    public void Reader_sees_no_secret_but_its_own() =>
        AclDatacenter.Run(async servers =>
        {
            var secret = (await servers.CreateReaderAsync()).SecretID;
            var other = await servers.CreateAsync(new() { SecretID = Chosen });

            var one = await servers.CallAsync(
                AclMethods.TokenRead,
                new()
                {
                    Token = secret,
                    TokenID = other.AccessorID,
                    TokenIDType = "accessor",
                    Expanded = true,
                }
            );
            var batch = await servers.CallAsync(
                AclMethods.TokenBatchRead,
                new() { Token = secret, AccessorIDs = [other.AccessorID] }
            );
            var list = await servers.CallAsync(AclMethods.TokenList, new() { Token = secret });
            var own = await servers.CallAsync(AclMethods.TokenRead, new() { Token = secret, TokenID = secret });

            Assert.True(one is { Redacted: true, Token.SecretID: "<hidden>" });
            Assert.True(batch is { Redacted: true, Tokens: [{ SecretID: "<hidden>" }] });
            Assert.Equal(["<hidden>"], list.Tokens?.Select(it => it.SecretID).Distinct());
            Assert.Equal(secret, own.Token?.SecretID);
            await servers.RejectsAsync(AclMethods.TokenRead, new() { TokenID = other.AccessorID }, "ACL not found");
            await servers.RejectsAsync(
                AclMethods.TokenRead,
                new() { TokenID = Chosen.ToUpperInvariant() },
                "ACL not found"
            );
        });

    [Fact]
    public void Token_resolves_its_own_roles_and_policies_and_no_others() =>
        AclDatacenter.Run(async servers =>
        {
            var policy = await servers.SetAsync(new AclPolicy { Name = "p" });
            var role = await servers.SetAsync(new AclRole { Name = "r", Policies = [new() { Name = "p" }] });
            var secret = (await servers.CreateAsync(new() { Roles = [new() { Name = "r" }] })).SecretID;
            var own = new AclPolicyBatchRequest { Token = secret, PolicyIDs = [policy.ID] };

            Assert.True(await servers.CallAsync(AclMethods.PolicyResolve, own) is { Policies: [{ Name: "p" }] });
            await servers.RejectsAsync(
                AclMethods.PolicyResolve,
                own with
                {
                    PolicyIDs = [policy.ID, BuiltinPolicies.ManagementId],
                },
                "Permission denied"
            );
            await servers.RejectsAsync(
                AclMethods.RoleResolve,
                new() { Token = "anonymous", RoleIDs = [role.ID] },
                "Permission denied"
            );
            await servers.CallAsync(AclMethods.PolicyDelete, new() { PolicyID = policy.ID });
            Assert.True(await servers.CallAsync(AclMethods.PolicyResolve, own) is { Policies: [] });
        });

    [Fact]
    public void Templated_policies_are_checked_merged_listed_and_expanded() =>
        AclDatacenter.Run(async servers =>
        {
            var web = new AclTemplatedPolicy
            {
                TemplateName = "builtin/service",
                TemplateVariables = new() { Name = "web" },
            };
            await RejectsAsync(web with { TemplateName = "other" }, "no such ACL templated policy");
            await RejectsAsync(web with { TemplateVariables = null }, "name is required");
            await RejectsAsync(
                web with
                {
                    TemplateVariables = new() { Name = "a\" {} acl = \"write" },
                },
                "invalid name"
            );

            var token = await servers.CreateAsync(new() { TemplatedPolicies = [web, web] });

            Assert.Equal([web with { TemplateID = PolicyTemplate.Service.Id }], token.TemplatedPolicies);
            var listed = await servers.CallAsync(AclMethods.TokenList, new() { ServiceName = "web" });
            Assert.Equal(token.AccessorID, Assert.Single(listed.Tokens ?? []).AccessorID);
            var read = await servers.CallAsync(
                AclMethods.TokenRead,
                new() { TokenID = token.SecretID, Expanded = true }
            );
            Assert.Contains(
                "web-sidecar-proxy",
                Assert.Single(read.ExpandedPolicies ?? []).Rules,
                StringComparison.Ordinal
            );

            Task RejectsAsync(AclTemplatedPolicy policy, string text) =>
                servers.RejectsAsync(
                    AclMethods.TokenSet,
                    new() { AclToken = new() { TemplatedPolicies = [policy] } },
                    text
                );
        });

    private static async Task<TReply> OneSucceedsAsync<TRequest, TReply>(
        AclDatacenter servers,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        string rejection
    )
        where TRequest : notnull
    {
        var results = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => servers.TryAsync(method, request)));
        Assert.All(
            results.Select(it => it.Error).OfType<RpcError>(),
            error => Assert.Contains(rejection, error.Text, StringComparison.Ordinal)
        );
        return Assert.Single(results, it => it.Error is null).Value;
    }
}
