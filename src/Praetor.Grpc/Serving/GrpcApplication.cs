using System.Globalization;
using System.Runtime.ExceptionServices;
using Google.Protobuf;
using Grpc.AspNetCore.Server;
using Grpc.Core;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging;
using Praetor.Foundation;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Metering;
using Praetor.Model.Rpc;

namespace Praetor.Grpc.Serving;

/// <summary>
/// Kestrel's entry point for each gRPC call. It admits the call, applies the request and reply limits, runs the
/// library's handler, and converts exceptions to statuses.
/// </summary>
internal sealed partial class GrpcApplication(
    IReadOnlyDictionary<string, ServedMethod> methods,
    FairQueue queue,
    GrpcMetrics metrics,
    TimeProvider time,
    ILogger<GrpcApplication> logger
) : IHttpApplication<HttpContext>
{
    // Limits an unknown service or method name in the status. With header compression, a client can send a long name in
    // one byte.
    private const int ShownNameLengthMax = 128;

    private static readonly Status Bug = new(StatusCode.Internal, "Internal error; see the server's log");

    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

    public void DisposeContext(HttpContext context, Exception? exception) { }

    public async Task ProcessRequestAsync(HttpContext context)
    {
        metrics.Called();
        var path = context.Request.Path.Value ?? "";
        if (!methods.TryGetValue(path, out var method))
        {
            End(context, BuildUnknownStatus(path));
            return;
        }

        var client = IdentifyClient(context, method.Limits);
        var kind = method.Limits.Type == MethodType.Unary ? RequestKind.Brief : RequestKind.Stream;
        using var lease = client.TryLease(kind, MemoryCosts.Request + MemoryCosts.Http2Stream);
        if (lease is null)
        {
            End(context, new Status(StatusCode.ResourceExhausted, OverloadErrors.TooManyOpen.Text));
            return;
        }

        var meter = context.Features.GetRequiredFeature<Http2Meter>();
        meter.BeginLease();
        try
        {
            if (await client.AdmitAsync(kind) is { } reason)
            {
                End(context, new Status(StatusCode.ResourceExhausted, OverloadErrors.FromReason(reason).Text));
                return;
            }

            await client.RunAsync(
                kind,
                context,
                it => kind == RequestKind.Stream ? StreamAsync(it, method, client) : RespondAsync(it, method, client),
                context.Abort
            );
        }
        finally
        {
            meter.EndLease();
        }
    }

    /// <summary>
    /// Subscriptions and peering streams carry their secret in the first message, so they are charged to their address.
    /// </summary>
    private QueueClient IdentifyClient(HttpContext context, MethodLimits method)
    {
        var token = context.Request.Headers[TokenHeader.Name].ToString();
        var address = context.Connection.RemoteIpAddress;
        return token.Length == 0 && (method.Type == MethodType.ServerStreaming || method.OpensWithSecret)
            ? queue.GetClient(ClientId.FromAddress(address))
            : queue.GetClient(token, address);
    }

    /// <summary>Uses the texts of Go's gRPC library, from which a client can tell whether a service exists.</summary>
    private Status BuildUnknownStatus(string path)
    {
        var names = path.Trim('/')
            .Split('/', 2)
            .Select(static it => string.Concat(it.Take(ShownNameLengthMax)))
            .ToList();
        var prefix = $"/{names[0]}/";
        return new Status(
            StatusCode.Unimplemented,
            names is [var service, var method]
            && methods.Keys.Any(it => it.StartsWith(prefix, StringComparison.Ordinal))
                ? $"unknown method {method} for service {service}"
                : $"unknown service {names[0]}"
        );
    }

    /// <summary>A stream of replies waits for changes, as a blocking query does.</summary>
    private async ValueTask StreamAsync(HttpContext context, ServedMethod method, QueueClient client)
    {
        context.Features.Set(client);
        metrics.StreamOpened();
        try
        {
            await RespondAsync(context, method, client);
        }
        finally
        {
            metrics.StreamClosed();
        }
    }

    private async ValueTask RespondAsync(HttpContext context, ServedMethod method, QueueClient client)
    {
        using var request = client.NewClaim(GrpcMethods.SmallLengthMax);
        using var reply = client.NewClaim(bytesFree: 0);
        var replies = new ReplyWriter(context.Features.GetRequiredFeature<IHttpResponseBodyFeature>(), reply, time);
        context.Features.Set<IHttpResponseBodyFeature>(replies);
        context.Features.Set<IRequestBodyPipeFeature>(
            new RequestReader(context.Request.BodyReader, method.Limits, request, time)
        );

        // Ignore the deadline, because the client cancels the call itself. The library's timer could cut off the
        // response in the middle of a message.
        context.Request.Headers.GrpcTimeout = default;
        await method.Handle(context);

        // The library has caught what the service threw, and has set a status, which is not sent yet.
        var failure = context.Features.Get<IServerCallContextFeature>()?.ServerCallContext.Status.DebugException;
        try
        {
            if (replies.UnflushedBytes > 0)
            {
                await replies.FlushAsync(context.RequestAborted);
            }
        }
        catch (Exception unsent) when (unsent is RpcException or OperationCanceledException or IOException)
        {
            failure ??= unsent;
        }

        if (failure is not null && ToStatus(failure, context) is { } status)
        {
            End(context, status);
        }
    }

    /// <summary>
    /// Null if the client cancelled the call, disconnected or stopped reading, so that no status can be sent.
    /// </summary>
    private Status? ToStatus(Exception failure, HttpContext context)
    {
        switch (failure)
        {
            case RpcException rejection:
                return rejection.Status;
            case InvalidProtocolBufferException:
                return CallStatuses.Malformed;
            case OperationCanceledException or IOException:
            case InvalidOperationException when context.RequestAborted.IsCancellationRequested:
                return null;
            case InvariantException:
                ExceptionDispatchInfo.Throw(failure);
                return null;
            default:
                // Only this call fails. The other calls on the connection continue.
                LogCallFailed(logger, context.Request.Path.Value, failure);
                return Bug;
        }
    }

    /// <summary>Sets the status of a call that the library has not seen, or replaces the library's.</summary>
    private static void End(HttpContext context, Status status)
    {
        var response = context.Response;
        if (!response.HasStarted)
        {
            response.ContentType = "application/grpc";
        }

        var headers = response.HasStarted
            ? context.Features.GetRequiredFeature<IHttpResponseTrailersFeature>().Trailers
            : response.Headers;
        headers.GrpcStatus = ((int)status.StatusCode).ToString(CultureInfo.InvariantCulture);

        // Any character may be escaped, but people read these headers too.
        headers.GrpcMessage = Uri.EscapeDataString(status.Detail).Replace("%20", " ", StringComparison.Ordinal);
    }

    [LoggerMessage(
        LogLevel.Error,
        "Unexpected exception in a gRPC call; this is a bug, please report it: method={Method}"
    )]
    private static partial void LogCallFailed(ILogger logger, string? method, Exception unexpected);
}
