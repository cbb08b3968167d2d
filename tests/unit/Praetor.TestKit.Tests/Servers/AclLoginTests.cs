using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.TestKit.Login;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>Logins and logouts in two simulated datacenters.</summary>
public sealed class AclLoginTests : IDisposable
{
    private readonly TokenSigner _signer = new();

    [Fact]
    public void Secondary_has_its_own_auth_methods_and_only_local_tokens_from_them() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                await secondary.UntilEqualsAsync(primary);
                await secondary.RejectsAsync(
                    AclMethods.AuthMethodSet,
                    Method("global"),
                    "only be used in the primary datacenter"
                );
                await AddMethodAsync(secondary, "local");

                var token = (await LoginAsync(secondary)).Value;
                Assert.Equal((true, "dc2"), (token.Local, Assert.Single(token.NodeIdentities ?? []).Datacenter));
                Assert.Contains("not found", (await LoginAsync(primary)).Error?.Text, StringComparison.Ordinal);

                await secondary.CallAsync(AclMethods.Logout, new() { Token = token.SecretID });
                Assert.False(await secondary.StoresAsync(token));
            }
        );

    [Fact]
    public void Global_token_is_replicated_again_after_a_secondary_deletes_its_own_auth_method_of_the_same_name() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                await AddMethodAsync(primary, "global");
                var token = (await LoginAsync(primary)).Value;
                await secondary.UntilEqualsAsync(primary);
                await AddMethodAsync(secondary, "local");
                await Task.Delay(TimeSpan.FromSeconds(5), primary.World.Time);

                await secondary.CallAsync(AclMethods.AuthMethodDelete, new() { AuthMethodName = token.AuthMethod });

                await Task.Delay(TimeSpan.FromSeconds(2), primary.World.Time);
                Assert.True(await secondary.StoresAsync(token));
            }
        );

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Global_token_of_the_primary_is_logged_in_and_out_through_a_secondary(bool replicatesTokens) =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                await AddMethodAsync(primary, "global");
                var token = (await LoginAsync(secondary, "dc1")).Value;
                Assert.False(token.Local);
                await secondary.UntilEqualsAsync(primary);
                Assert.Contains(
                    replicatesTokens ? "not found" : WellKnownErrors.LoginNeedsReplication,
                    (await LoginAsync(secondary)).Error?.Text,
                    StringComparison.Ordinal
                );

                await secondary.CallAsync(AclMethods.Logout, new() { Token = token.SecretID });
                Assert.False(await primary.StoresAsync(token));
            },
            AclDatacenter.Settings with
            {
                EnableTokenReplication = replicatesTokens,
            }
        );

    public void Dispose() => _signer.Dispose();

    private AclAuthMethodSetRequest Method(string locality) =>
        new()
        {
            AuthMethod = new()
            {
                Name = "jwt",
                Type = "jwt",
                TokenLocality = locality,
                Config = new Dictionary<string, object?> { ["JWTValidationPubKeys"] = _signer.Pem },
            },
        };

    private async Task AddMethodAsync(AclDatacenter datacenter, string locality)
    {
        await datacenter.CallAsync(AclMethods.AuthMethodSet, Method(locality));
        await datacenter.CallAsync(
            AclMethods.BindingRuleSet,
            new()
            {
                BindingRule = new()
                {
                    AuthMethod = "jwt",
                    BindType = "node",
                    BindName = "n1",
                },
            }
        );
    }

    private async Task<RpcResult<AclToken>> LoginAsync(AclDatacenter through, string datacenter = "")
    {
        var login = new AclLoginParameters
        {
            AuthMethod = "jwt",
            BearerToken = _signer.Sign(new { iat = 1, exp = uint.MaxValue }),
        };
        return await through.Follower.Link.CallAsync(
            AclMethods.Login,
            new() { Auth = login, Datacenter = datacenter },
            CancellationToken.None
        );
    }
}
