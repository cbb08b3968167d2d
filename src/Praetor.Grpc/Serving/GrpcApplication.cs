using System.Globalization;
using System.Net;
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
using Praetor.Rpc.Port;

namespace Praetor.Grpc.Serving;

/// <summary>
/// What Kestrel calls for each gRPC call: admits it, puts the limits around its request and its replies, hands it to the library, and turns an
/// exception into a status.
/// </summary>
internal sealed partial class GrpcApplication(
    IReadOnlyDictionary<string, ServedMethod> methods,
    GrpcBudgets budgets,
    StreamShares shares,
    GrpcMetrics metrics,
    TimeProvider time,
    ILogger<GrpcApplication> logger
) : IHttpApplication<HttpContext>
{
    // Of an unknown service or method in the status. A client can make a long name of one byte, by the compression of headers.
    private const int ShownNameLengthMax = 128;

    private static readonly Status TooMany = new(StatusCode.Unavailable, "too many calls from this address");
    private static readonly Status Bug = new(StatusCode.Internal, "Internal error; see the server's log");

    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

    public void DisposeContext(HttpContext context, Exception? exception) { }

    public async Task ProcessRequestAsync(HttpContext context)
    {
        metrics.Called();
        var client = context.Connection.RemoteIpAddress ?? IPAddress.None;
        var path = context.Request.Path.Value ?? "";
        var calls = context.Features.GetRequiredFeature<ConnectionCalls>();
        if (!calls.TryBegin())
        {
            End(context, TooMany);
            return;
        }

        try
        {
            if (!methods.TryGetValue(path, out var method))
            {
                End(context, UnknownStatusOf(path));
                return;
            }

            await (
                method.Limits.Type == MethodType.Unary
                    ? AnswerAsync(context, method, client)
                    : StreamAsync(context, method, client)
            );
        }
        finally
        {
            calls.End();
        }
    }

    /// <summary>In the words of Go's library, by which a client can find out whether a service exists.</summary>
    private Status UnknownStatusOf(string path)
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
    private async Task StreamAsync(HttpContext context, ServedMethod method, IPAddress client)
    {
        if (!shares.TryBeginWait(client))
        {
            End(context, TooMany);
            return;
        }

        context.Features.Set(budgets);
        metrics.StreamOpened();
        try
        {
            await AnswerAsync(context, method, client);
        }
        finally
        {
            metrics.StreamClosed();
            shares.EndWait(client);
        }
    }

    private async Task AnswerAsync(HttpContext context, ServedMethod method, IPAddress client)
    {
        var requests = method.Limits.OpensWithSecret ? budgets.OpenedStreams : budgets.Requests;
        using var request = new BudgetClaim(requests, client, GrpcMethods.SmallLengthMax);
        using var reply = new BudgetClaim(budgets.Replies, client, bytesFree: 0);
        var replies = new ReplyWriter(context.Features.GetRequiredFeature<IHttpResponseBodyFeature>(), reply, time);
        context.Features.Set<IHttpResponseBodyFeature>(replies);
        context.Features.Set<IRequestBodyPipeFeature>(
            new RequestReader(context.Request.BodyReader, method.Limits, request, time) { Client = client }
        );

        if (method.Limits.Type == MethodType.DuplexStreaming)
        {
            context.Features.Set(new RequestClaim(request));
        }

        // A caller cancels its call when its deadline has passed. The library's timer would end the response in the middle of a message.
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

        if (failure is not null && StatusOf(failure, context) is { } status)
        {
            End(context, status);
        }
    }

    /// <summary>Null if the caller has cancelled the call, disconnected or stopped reading: there is no one to answer.</summary>
    private Status? StatusOf(Exception failure, HttpContext context)
    {
        switch (failure)
        {
            case RpcException refusal:
                return refusal.Status;
            case InvalidProtocolBufferException:
                return CallStatuses.Malformed;
            case OperationCanceledException or IOException:
            case InvalidOperationException when context.RequestAborted.IsCancellationRequested:
                return null;
            case InvariantException:
                ExceptionDispatchInfo.Throw(failure);
                return null;
            default:
                // The boundary of a call: others on the connection are served.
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
        EventId = 14001,
        Level = LogLevel.Error,
        Message = "Unexpected exception in a gRPC call; this is a bug, please report it: method={Method}"
    )]
    private static partial void LogCallFailed(ILogger logger, string? method, Exception unexpected);
}
