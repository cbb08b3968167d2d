using Grpc.Core;
using Praetor.Grpc.Calling;
using Praetor.Model.Peerings;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Grpc.Tests.Calling;

public sealed class GrpcErrorTests
{
    /// <summary>Bug: a client agent repeated a write after the server had found no memory for the reply.</summary>
    [Theory]
    [InlineData(true, false, true)]
    [InlineData(false, true, true)]
    [InlineData(false, false, false)]
    public void Write_is_retried_after_ResourceExhausted_only_if_the_trailer_has_the_Overloaded_code(
        bool isRead,
        bool hasCode,
        bool isResent
    )
    {
        RpcMethod method = isRead ? PeeringMethods.Read : PeeringMethods.GenerateToken;
        var error = new RpcError(RpcErrorCode.Overloaded, $"{WellKnownErrors.RateLimited}: no memory");
        var failed = new RpcException(
            new Status(StatusCode.ResourceExhausted, error.Text),
            hasCode ? ErrorTrailer.Create(error) : Metadata.Empty
        );

        Assert.Equal(isResent, GrpcClient.ToError(method, failed).AllowsResend(method));
    }
}
