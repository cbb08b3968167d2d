using System.Diagnostics.Metrics;
using System.Runtime.CompilerServices;
using Google.Protobuf;
using Grpc.Core;
using Praetor.Grpc.Messages;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.Rpc.Pool;
using Praetor.ServerCalls;

namespace Praetor.Grpc.Calling;

/// <summary>
/// Calls the gRPC services of other servers. A failed connection is reported as a status. Thread-safe.
/// </summary>
/// <param name="dialer">Opens the connections.</param>
/// <param name="keepAlive">How long a connection with active calls may be quiet before it is pinged.</param>
/// <param name="keepAliveTimeout">How long the response to a ping may take.</param>
/// <param name="meters">Where measurements go; null if none are reported.</param>
public sealed class GrpcClient(
    ServerDialer dialer,
    TimeSpan keepAlive,
    TimeSpan keepAliveTimeout,
    IMeterFactory? meters = null
) : IRemoteServers, IRemoteSubscriptions, IDisposable
{
    private readonly ServerChannels _channels = new(dialer, keepAlive, keepAliveTimeout, meters);

    /// <summary>
    /// Whether a server may be pinged every few seconds. Consul's gRPC library closes the connection of a client that
    /// pings too often. The function must not block.
    /// </summary>
    public Func<ServerAddress, bool> AllowsFrequentPings { get; set; } = static _ => false;

    public void Dispose() => _channels.Dispose();

    public async IAsyncEnumerable<SubscriptionEvent> SubscribeAsync(
        ServerAddress server,
        SubscribeRequest request,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var service = new Protos.StateChangeSubscription.StateChangeSubscriptionClient(
            _channels.To(server, AllowsFrequentPings(server))
        );
        using var call = service.Subscribe(request.ToMessage(), cancellationToken: cancellationToken);
        for (var isEnded = false; !isEnded; )
        {
            // Declared in the loop, so that it is not kept while the next event is awaited.
            var it = await NextAsync(call.ResponseStream, cancellationToken);
            isEnded = it is SubscriptionEnd;
            yield return it;
        }
    }

    /// <summary>Calls a method with <see cref="RpcMethod.IsGrpc"/>, and waits without a limit of its own.</summary>
    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return (TReply)
                await new MethodCalls(_channels.To(server, AllowsFrequentPings(server)), cancellationToken).CallAsync(
                    method,
                    request
                );
        }
        catch (RpcException failed)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return ToError(method, failed);
        }
    }

    internal static RpcError ToError(RpcMethod method, RpcException failed)
    {
        var status = ToStatus(failed);
        if (ServerChannels.WasNotSent(failed))
        {
            return new RpcError(RpcErrorCode.ServerUnreachable, WellKnownErrors.ConnectPrefix + status.Text);
        }

        var codeName = ErrorTrailer.Find(failed);
        var error = RpcError.FromReply(status.Text, codeName);
        return (status.Code, error.Code) switch
        {
            (CallCode.Unavailable, RpcErrorCode.Unknown) => error with { Code = RpcErrorCode.Interrupted },
            // Without a code, the error comes from the server's transport, which may have rejected only the reply.
            (_, RpcErrorCode.Overloaded or RpcErrorCode.TooLarge) when codeName is null && !method.IsRead => error with
            {
                Code = RpcErrorCode.Interrupted,
            },
            // Consul uses this status only for a peering's secret. An ACL denial has the status Unknown.
            (CallCode.PermissionDenied, RpcErrorCode.Unknown) => error with
            {
                Code = RpcErrorCode.PeeringTokenRejected,
            },
            _ => error,
        };
    }

    /// <summary>The next event of a known kind, or the end.</summary>
    private static async ValueTask<SubscriptionEvent> NextAsync(
        IAsyncStreamReader<Protos.Event> events,
        CancellationToken cancellationToken
    )
    {
        try
        {
            // The call already observes the cancellation token.
            while (await events.MoveNext(CancellationToken.None))
            {
                if (events.Current.ToRecord() is { } it)
                {
                    // The library keeps the message until the next one, which may be days later.
                    events.Current.ClearPayload();
                    return it;
                }
            }

            return new SubscriptionEnd(CallStatus.Ok);
        }
        catch (RpcException ended)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return new SubscriptionEnd(ToStatus(ended));
        }
        catch (InvalidProtocolBufferException malformed)
        {
            // Close the subscription, because the subscriber's state would be wrong after a skipped event.
            return new SubscriptionEnd(new CallStatus(CallCode.Internal, malformed.Message));
        }
    }

    /// <summary>The server's status, or one for the exception that ended the call on this side.</summary>
    internal static CallStatus ToStatus(RpcException failed) =>
        failed.Status.DebugException switch
        {
            null => failed.Status.ToCallStatus(),
            InvalidProtocolBufferException malformed => new(CallCode.Internal, malformed.Message),
            HttpRequestException { InnerException: { } cause } => new(CallCode.Unavailable, cause.Message),
            var broken => new(CallCode.Unavailable, broken.Message),
        };
}
