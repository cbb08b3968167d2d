using System.Text;
using Envoy.Extensions.Filters.Http.ExtAuthz.V3;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Foundation.Loops;
using Praetor.Proxy.Http;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.ExternalAuthorization;

/// <summary>
/// Envoy's HTTP filter <c>ext_authz</c>, which asks an authorization service about each request. A request for which
/// the service gives no usable verdict is always denied, also if the configuration sets <c>failure_mode_allow</c>.
/// </summary>
internal sealed class ExtAuthzFilter : IRequestFilter
{
    // Each open request can hold this much. Authorization services read bodies of some KiB.
    private const int BodyLengthMax = 16 << 20;

    // A gRPC client gets the body of a denial in a header, and limits its headers to 8 KiB.
    private const int GrpcMessageLengthMax = 1024;

    private static readonly LocalReply TooLarge = new LocalReply(413, "Payload Too Large", "").Because(
        "a request body is longer than the MaxRequestBytes of the authorization service"
    );

    private readonly ExtAuthz _settings;
    private readonly TableContext _context;
    private readonly Authorizer _authorizer;
    private readonly LocalReply _failure;

    /// <exception cref="RejectedResourceException">The configuration cannot be used.</exception>
    public ExtAuthzFilter(ExtAuthz settings, TableContext context)
    {
        _settings = settings;
        _context = context;
        if (settings.WithRequestBody?.MaxRequestBytes is 0 or > BodyLengthMax)
        {
            throw new RejectedResourceException(
                $"the MaxRequestBytes of an authorization service must be between 1 and {BodyLengthMax}"
            );
        }

        var status = (int?)settings.StatusOnError?.Code ?? StatusCodes.Status403Forbidden;
        _failure = status is >= 200 and < 600
            ? new LocalReply(status, "", Authorizer.DenialFlag)
            : throw new RejectedResourceException($"the StatusOnError {status} of an authorization service is invalid");
        var requests = new CheckRequests
        {
            IncludesCertificate = settings.IncludePeerCertificate,
            SendsRawBody = settings.WithRequestBody?.PackAsBytes == true,
            Namespaces = settings.MetadataContextNamespaces,
        };
        _authorizer = settings.HttpService is { } http
            ? new HttpAuthorizer(http, context)
            : new GrpcAuthorizer(settings.GrpcService, requests, context);
    }

    public async ValueTask<LocalReply?> ApplyAsync(HttpCall call)
    {
        var hasBody =
            !call.IsWebSocket && call.Context.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody == true;
        if (_settings.WithRequestBody is not { } buffering || !hasBody)
        {
            return await CheckAsync(call, body: null);
        }

        if (!buffering.AllowPartialMessage && call.Context.Request.ContentLength > buffering.MaxRequestBytes)
        {
            return TooLarge;
        }

        BufferedBody body;
        using var timeout = new ResettableTimeout(call.Table.IdleTimeout, _context.Services.Time, call.Aborted);
        try
        {
            body = await BufferedBody.TakeAsync(call.Context.Request, (int)buffering.MaxRequestBytes, timeout.Token);
        }
        catch (OperationCanceledException) when (timeout.IsOver)
        {
            return LocalReply.Idle.Because("the request body for the authorization service did not arrive in time");
        }
        catch (IOException)
        {
            return LocalReply.Malformed.Because("a request's body is malformed or incomplete");
        }

        return body.IsPartial && !buffering.AllowPartialMessage ? TooLarge : await CheckAsync(call, body);
    }

    private async Task<LocalReply?> CheckAsync(HttpCall call, BufferedBody? body)
    {
        Verdict verdict;
        try
        {
            verdict = await _authorizer.CheckAsync(call, body, call.Aborted);
        }
        catch (AuthorizerException failure)
        {
            return _failure.Because(failure.Message);
        }

        if (call.Request.IsTooCostly)
        {
            return _failure.Because("denied, because the regular expressions for header names take too long");
        }

        var edits = verdict.ResponseHeaders.Concat((verdict as Verdict.Allowed)?.RequestHeaders ?? []).ToList();
        if (!edits.TrueForAll(static it => it.IsValid))
        {
            return _failure.Because($"denied, because {_authorizer.Description} returned an invalid header");
        }

        if (edits.Exists(static it => it.Name is "host" or [':', ..]))
        {
            _context.Log.Note("an authorization service cannot change the Host header or a pseudo-header");
        }

        return verdict is Verdict.Denied denied ? Deny(call, denied) : Allow(call, (Verdict.Allowed)verdict);
    }

    private LocalReply? Allow(HttpCall call, Verdict.Allowed verdict)
    {
        foreach (var edit in verdict.RequestHeaders)
        {
            edit.ApplyToRequest(call.Request.Headers);
        }

        if (verdict.Target is { } target)
        {
            call.Request = call.Request with { Target = target };
        }

        call.NeedsNewRoute = _settings.ClearRouteCache;
        EditResponse(call.Context.Response, verdict.ResponseHeaders);
        return null;
    }

    private LocalReply Deny(HttpCall call, Verdict.Denied verdict)
    {
        // The response to a gRPC call has its own content type and status.
        EditResponse(
            call.Context.Response,
            [.. verdict.ResponseHeaders.Where(it => !call.IsGrpc || !IsOfGrpc(it.Name))]
        );
        var message = verdict.Body.Length <= GrpcMessageLengthMax ? Encoding.UTF8.GetString(verdict.Body.Span) : "";
        return new LocalReply(verdict.Status, message, Authorizer.DenialFlag)
        {
            Content = verdict.Body,
            Cause = $"denied with status {verdict.Status} by {_authorizer.Description}",
        };

        static bool IsOfGrpc(string name) =>
            name.StartsWith("content-", StringComparison.Ordinal) || name.StartsWith("grpc-", StringComparison.Ordinal);
    }

    /// <summary>The edits wait for the response to start, because each attempt and local reply clears it.</summary>
    private static void EditResponse(HttpResponse response, IReadOnlyList<HeaderEdit> edits)
    {
        if (edits.Count == 0)
        {
            return;
        }

        response.OnStarting(() =>
        {
            foreach (var edit in edits)
            {
                edit.ApplyToResponse(response.Headers);
            }

            return Task.CompletedTask;
        });
    }
}
