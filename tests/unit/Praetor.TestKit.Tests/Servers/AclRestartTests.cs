using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.Server;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

public sealed class AclRestartTests
{
    [Theory]
    [InlineData("token", "ACL not found")]
    [InlineData("role", null)]
    [InlineData("policy", null)]
    public void Permissions_that_were_revoked_after_the_snapshot_do_not_return_without_a_quorum(
        string changed,
        string? laterError
    ) =>
        AclDatacenter.Run(async servers =>
        {
            var policy = await servers.SetAsync(new AclPolicy { Name = "p", Rules = "acl = \"write\"" });
            var role = await servers.SetAsync(new AclRole { Name = "r", Policies = [new() { Name = "p" }] });
            var token = await servers.CreateAsync(new() { Roles = [new() { Name = "r" }] });
            var saved = await Assert
                .IsType<PraetorServer>(servers.Leader.Running?.Server)
                .Snapshots.SaveAsync(new() { Token = AclDatacenter.Management }, default);
            await saved.Value.DisposeAsync();
            Task revocation = changed switch
            {
                "token" => servers.DeleteAsync(token),
                "role" => servers.SetAsync(role with { Policies = null }),
                _ => servers.SetAsync(policy with { Rules = "" }),
            };
            await revocation;

            var alone = await servers.RestartLeaderAloneAsync();

            Assert.Equal(RpcError.NoLeader, (await alone.Tokens.ResolveAsync(token.SecretID, default)).Error);
            var read = new AclTokenReadRequest
            {
                TokenID = token.SecretID,
                TokenIDType = AclTokenReadRequest.BySecret,
                AllowStale = true,
            };
            Assert.Equal(RpcError.NoLeader, (await alone.Link.CallAsync(AclMethods.TokenRead, read, default)).Error);
            var resolve = new AclPolicyBatchRequest
            {
                Token = token.SecretID,
                PolicyIDs = [policy.ID],
                AllowStale = true,
            };
            Assert.Equal(
                RpcError.NoLeader,
                (await alone.Link.CallAsync(AclMethods.PolicyResolve, resolve, default)).Error
            );
            Assert.Null((await alone.Tokens.ResolveAsync(AclDatacenter.Management, default)).Error);

            await servers.World.Slots.First(slot => slot.Running is null).StartAsync();
            await servers.World.UntilAsync(
                "the server decides again",
                async () => (await alone.Tokens.ResolveAsync(token.SecretID, default)).Error?.Text == laterError
            );
        });
}
