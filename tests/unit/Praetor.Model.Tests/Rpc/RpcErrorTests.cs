using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Model.Tests.Rpc;

public sealed class RpcErrorTests
{
    [Theory]
    [InlineData("No cluster leader", RpcErrorCode.NoLeader)]
    [InlineData("raft apply failed: leadership lost while committing log", RpcErrorCode.Interrupted)]
    [InlineData("No path to datacenter", RpcErrorCode.UnknownDatacenter)]
    [InlineData("Query not found", RpcErrorCode.NotFound)]
    [InlineData("ACL not found", RpcErrorCode.TokenNotFound)]
    [InlineData("token does not exist: ACL not found", RpcErrorCode.AclObjectNotFound)]
    [InlineData("ACL not found: auth method \"a\" not found", RpcErrorCode.AclObjectNotFound)]
    [InlineData("ACL support disabled", RpcErrorCode.AclDisabled)]
    [InlineData("ACL bootstrap no longer allowed (reset index: 7)", RpcErrorCode.AclBootstrapDone)]
    [InlineData("Permission denied: anonymous token lacks permission 'key:read'", RpcErrorCode.PermissionDenied)]
    [InlineData("Unknown service ID 'web'", RpcErrorCode.NotRegistered)]
    [InlineData("rpc: can't find service Praetor.Load", RpcErrorCode.UnknownMethod)]
    [InlineData("peering must be enabled to use this endpoint", RpcErrorCode.FeatureDisabled)]
    [InlineData("Rate limit reached, try again later", RpcErrorCode.RateLimited)]
    public void Text_of_Consul_has_the_same_code_after_it_was_forwarded(string text, RpcErrorCode code)
    {
        Assert.Equal(code, RpcError.FromReply(text).Code);
        Assert.Equal(code, RpcError.FromReply($"rpc error making call: rpc error making call: {text}").Code);
    }

    [Theory]
    [InlineData("EOF")]
    [InlineData("invalid session \"ACL not found\"")]
    [InlineData("unknown operation: No cluster leader")]
    public void Unknown_text_means_that_the_write_may_have_been_applied(string text)
    {
        var code = RpcError.FromReply(text).Code;

        Assert.Equal(RpcErrorCode.Unknown, code);
        Assert.True(code.MayHaveBeenApplied);
    }

    [Fact]
    public void Code_from_the_wire_takes_precedence_over_the_text() =>
        Assert.All(
            Enum.GetValues<RpcErrorCode>(),
            code => Assert.Equal(code, RpcError.FromReply("ACL not found", code.Name).Code)
        );

    [Fact]
    public void Code_of_a_newer_release_falls_back_to_the_text() =>
        Assert.Equal(RpcErrorCode.TokenNotFound, RpcError.FromReply("ACL not found", "token-expired").Code);
}
