using System.Text;
using Envoy.Config.Core.V3;
using Envoy.Service.Auth.V3;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Http;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using AppendAction = Envoy.Config.Core.V3.HeaderValueOption.Types.HeaderAppendAction;
using AuthorizationClient = Envoy.Service.Auth.V3.Authorization.AuthorizationClient;
using Metadata = Grpc.Core.Metadata;

namespace Praetor.Proxy.ExternalAuthorization;

/// <summary>Calls the method <c>envoy.service.auth.v3.Authorization/Check</c> of a gRPC service.</summary>
internal sealed class GrpcAuthorizer : Authorizer
{
    private readonly CheckRequests _requests;
    private readonly Lazy<AuthorizationClient> _client;

    /// <exception cref="RejectedResourceException">The configuration cannot be used.</exception>
    public GrpcAuthorizer(GrpcService? settings, CheckRequests requests, TableContext context)
        : base(
            settings?.EnvoyGrpc?.ClusterName
                ?? throw new RejectedResourceException("an ext_authz filter names no authorization service"),
            settings.Timeout,
            settings.InitialMetadata,
            context
        )
    {
        _requests = requests;
        var authority = ChooseAuthority(settings.EnvoyGrpc);
        if (settings.InitialMetadata.FirstOrDefault(static it => !IsTextKey(it.Key)) is { } invalid)
        {
            throw new RejectedResourceException($"the InitialMetadata key {invalid.Key} is not valid for a text value");
        }

        // The channel owns no connection, so it needs no disposal when a newer listener replaces this filter.
        _client = new(() =>
            new AuthorizationClient(
                GrpcChannel.ForAddress(
                    "http://authorizer",
                    new()
                    {
                        HttpHandler = new ClusterHandler(this, authority),
                        MaxReceiveMessageSize = ResponseLengthMax,
                    }
                )
            )
        );
    }

    protected override async Task<Verdict> CallAsync(
        Traffic traffic,
        BufferedBody? body,
        CancellationToken cancellationToken
    )
    {
        try
        {
            using var check = _client.Value.CheckAsync(
                _requests.Build(traffic, body),
                BuildMetadata(traffic),
                cancellationToken: cancellationToken
            );
            return ToVerdict(await check.ResponseAsync, (traffic as HttpCall)?.Request ?? RequestAttributes.None);
        }
        catch (RpcException failure)
        {
            throw new AuthorizerException(
                failure.Status.DebugException?.GetBaseException().Message
                    ?? $"it responded with {failure.StatusCode}: {failure.Status.Detail}"
            );
        }
    }

    /// <summary>As in Envoy, the default is the name of the cluster. Not every such name is a valid host.</summary>
    private static string ChooseAuthority(GrpcService.Types.EnvoyGrpc settings)
    {
        if (settings.Authority.Length == 0)
        {
            return IsHost(settings.ClusterName) ? settings.ClusterName : "authorizer";
        }

        return IsHost(settings.Authority)
            ? settings.Authority
            : throw new RejectedResourceException("the Authority of an authorization service is not a valid host");

        static bool IsHost(string text)
        {
            using var probe = new HttpRequestMessage();
            return probe.Headers.TryAddWithoutValidation("Host", text) && probe.Headers.Host is not null;
        }
    }

    private static bool IsTextKey(string key) =>
        !key.EndsWith(Metadata.BinaryHeaderSuffix, StringComparison.OrdinalIgnoreCase)
        && key.All(static it => char.IsAsciiLetterOrDigit(it) || it is '-' or '_' or '.');

    private Metadata BuildMetadata(Traffic traffic)
    {
        var headers = new HeaderDictionary();
        AddOwnHeaders(headers, traffic);
        return [.. headers.Select(static it => new Metadata.Entry(it.Key, it.Value.ToString()))];
    }

    /// <summary>
    /// Only the status decides. As in Envoy, a response without a status allows the request, because some libraries
    /// omit a status whose code is zero.
    /// </summary>
    private static Verdict ToVerdict(CheckResponse response, RequestAttributes request)
    {
        if (response.Status is { Code: not 0 })
        {
            var denied = response.DeniedResponse ?? new();
            var status = (int?)denied.Status?.Code is >= 200 and < 600 and int code
                ? code
                : StatusCodes.Status403Forbidden;
            return new Verdict.Denied(status, Encoding.UTF8.GetBytes(denied.Body))
            {
                ResponseHeaders = [.. denied.Headers.GroupBy(ReadName).Select(ToDenialEdit)],
            };
        }

        if (response.DeniedResponse is not null)
        {
            throw new AuthorizerException("its response has a denied_response, but the status OK");
        }

        var allowed = response.OkResponse ?? new();
        return new Verdict.Allowed
        {
            RequestHeaders = BuildRequestEdits(allowed, request),
            ResponseHeaders = [.. allowed.ResponseHeadersToAdd.Select(ToResponseEdit)],
            Target = RewriteTarget(allowed, request),
        };
    }

    private static HeaderEdit ToDenialEdit(IGrouping<string, HeaderValueOption> headers) =>
        new(HeaderAction.Set, headers.Key, headers.Select(ReadValue).ToArray());

    /// <summary>
    /// A header replaces the client's header unless <c>append</c> is true, although <c>append_action</c> has the
    /// default of appending. Otherwise a client's forged value would stay in front of the service's value.
    /// </summary>
    private static List<HeaderEdit> BuildRequestEdits(OkHttpResponse allowed, RequestAttributes request)
    {
        var replaced = allowed
            .Headers.Where(static it => it.Append != true)
            .Select(ReadName)
            .Concat(allowed.HeadersToRemove)
            .Select(HeaderEdit.ToCanonicalName)
            .ToHashSet();
        return
        [
            .. from name in request.Headers.Keys
            where replaced.Contains(HeaderEdit.ToCanonicalName(name))
            select new HeaderEdit(HeaderAction.Remove, name),
            .. from header in allowed.Headers
            let action = header.Append == true ? HeaderAction.Append : HeaderAction.Set
            select new HeaderEdit(action, ReadName(header), ReadValue(header)),
            .. allowed.HeadersToRemove.Select(static name => new HeaderEdit(HeaderAction.Remove, name)),
        ];
    }

    private static HeaderEdit ToResponseEdit(HeaderValueOption header)
    {
        var action = (header.Append, header.AppendAction) switch
        {
            (false, _) or (null, AppendAction.OverwriteIfExistsOrAdd) => HeaderAction.Set,
            (null, AppendAction.AddIfAbsent) => HeaderAction.SetIfAbsent,
            (null, AppendAction.OverwriteIfExists) => HeaderAction.SetIfPresent,
            _ => HeaderAction.Append,
        };
        return new HeaderEdit(action, ReadName(header), ReadValue(header));
    }

    private static string ReadName(HeaderValueOption option) => option.Header?.Key.ToLowerInvariant() ?? "";

    private static string ReadValue(HeaderValueOption option) =>
        option.Header is { RawValue.IsEmpty: false } header
            ? Encoding.Latin1.GetString(header.RawValue.Span)
            : Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(option.Header?.Value ?? ""));

    /// <summary>Names are compared as the application decodes them, so that an escape hides no parameter.</summary>
    private static string? RewriteTarget(OkHttpResponse allowed, RequestAttributes request)
    {
        var added = allowed.QueryParametersToSet;
        if (added.Count + allowed.QueryParametersToRemove.Count == 0)
        {
            return null;
        }

        var replaced = added.Select(static it => it.Key).Concat(allowed.QueryParametersToRemove).ToHashSet();
        var kept = request
            .Target[Math.Min(request.Path.Length + 1, request.Target.Length)..]
            .Split('&', StringSplitOptions.RemoveEmptyEntries)
            .Where(it => !replaced.Contains(Uri.UnescapeDataString(it.Split('=')[0].Replace('+', ' '))));
        var pairs = added.Select(static it => $"{Uri.EscapeDataString(it.Key)}={Uri.EscapeDataString(it.Value)}");
        var query = string.Join('&', kept.Concat(pairs));
        return query.Length > 0 ? $"{request.Path}?{query}" : request.Path;
    }

    /// <summary>Sends the calls of the gRPC library to the hosts of the service's cluster.</summary>
    private sealed class ClusterHandler(GrpcAuthorizer authorizer, string authority) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            request.Headers.Host = authority;
            return authorizer.SendAsync(request.RequestUri?.AbsolutePath ?? "/", request, cancellationToken);
        }
    }
}
