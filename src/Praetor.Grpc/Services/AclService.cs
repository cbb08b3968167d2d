using Grpc.Core;
using Praetor.Grpc.Messages;
using Praetor.Grpc.Protos;
using Praetor.Grpc.Serving;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Grpc.Services;

/// <summary>
/// Serves ACL login and logout. Consul's servers also use it to forward dataplane logins to the leader.
/// </summary>
internal sealed class AclService(IServerLink link) : ACLService.ACLServiceBase, IGrpcService
{
    // A usual bearer token has some KiB.
    private const int LoginLengthMax = 1024 * 1024;

    public void AddTo(GrpcMethods methods)
    {
        methods.Accept(LoginRequest.Parser, LoginLengthMax);
        methods.Accept(LogoutRequest.Parser);
        ACLService.BindService(methods, this);
    }

    public override async Task<LoginResponse> Login(LoginRequest request, ServerCallContext context)
    {
        var login = new AclLoginRequest
        {
            Auth = new AclLoginParameters
            {
                AuthMethod = request.AuthMethod,
                BearerToken = request.BearerToken,
                Meta = request.Meta.ToMap(static pair => (pair.Key, pair.Value)),
            },
            Datacenter = request.Datacenter,
        };

        // The library keeps the request until the call ends, and its map takes twice the memory of the copy.
        request.Meta.Clear();
        return (await link.CallAsync(AclMethods.Login, login, context.CancellationToken)).TryGet(
            out var token,
            out var error
        )
            ? new LoginResponse
            {
                Token = new() { AccessorId = token.AccessorID, SecretId = token.SecretID },
            }
            : throw new RpcException(ToStatus(error, otherwise: StatusCode.Unauthenticated));
    }

    /// <summary>Unlike the HTTP route, this succeeds for a token that is gone.</summary>
    public override async Task<LogoutResponse> Logout(LogoutRequest request, ServerCallContext context)
    {
        if (request.Token.Length == 0)
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument, "token is required"));
        }

        var logout = new AclLogoutRequest { Token = request.Token, Datacenter = request.Datacenter };
        var result = await link.CallAsync(AclMethods.Logout, logout, context.CancellationToken);
        return result.Error is { IsAclNotFound: false } error
            ? throw new RpcException(ToStatus(error, otherwise: StatusCode.Internal))
            : new LogoutResponse();
    }

    private static Status ToStatus(RpcError error, StatusCode otherwise)
    {
        var text = error.OriginalText;
        return error.Kind switch
        {
            _ when error.Code == RpcErrorCode.AclObjectNotFound => new(
                StatusCode.InvalidArgument,
                text.Replace(AclErrors.MissingPrefix, "", StringComparison.Ordinal)
            ),
            _ when error.Code is RpcErrorCode.AclDisabled or RpcErrorCode.FeatureDisabled => new(
                StatusCode.FailedPrecondition,
                text
            ),
            RpcErrorKind.PermissionDenied => new(StatusCode.PermissionDenied, text),
            RpcErrorKind.LeaderUnavailable or RpcErrorKind.Unavailable or RpcErrorKind.RateLimited => new(
                StatusCode.Unavailable,
                text
            ),
            RpcErrorKind.Internal => new(StatusCode.Internal, text),
            _ => new(otherwise, text),
        };
    }
}
