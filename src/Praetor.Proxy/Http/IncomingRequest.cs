using System.Collections.Frozen;
using System.Net;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Tls;
using SlashAction = Envoy.Extensions.Filters.Network.HttpConnectionManager.V3.HttpConnectionManager.Types.PathWithEscapedSlashesAction;
using UnderscoreAction = Envoy.Config.Core.V3.HttpProtocolOptions.Types.HeadersWithUnderscoresAction;

namespace Praetor.Proxy.Http;

/// <summary>
/// Rejects the requests that Kestrel accepts but that an application could interpret differently. It normalizes all
/// other requests, so that routes, intentions and the application see the same request.
/// </summary>
internal static class IncomingRequest
{
    // These are the methods that Envoy knows. An application could take `get` for GET, which would bypass an intention
    // on that method.
    private static readonly FrozenSet<string> Methods = (
        "ACL BIND CHECKOUT CONNECT COPY DELETE GET HEAD LINK LOCK M-SEARCH MERGE MKACTIVITY MKCALENDAR MKCOL MOVE NOTIFY OPTIONS PATCH POST PROPFIND "
        + "PROPPATCH PURGE PUT REBIND REPORT SEARCH SOURCE SUBSCRIBE TRACE UNBIND UNLINK UNLOCK UNSUBSCRIBE"
    )
        .Split(' ')
        .ToFrozenSet(StringComparer.Ordinal);

    // Envoy removes these headers from the requests of external clients, so applications and later proxies trust them.
    // https://www.envoyproxy.io/docs/envoy/latest/configuration/http/http_conn_man/header_sanitizing
    private static readonly FrozenSet<string> InternalHeaders = (
        "decorator-operation downstream-service-cluster downstream-service-node expected-rq-timeout-ms force-trace "
        + "hedge-on-per-try-timeout internal ip-tags max-retries original-host original-path original-url "
        + "retriable-header-names retriable-status-codes retry-grpc-on retry-on upstream-alt-stat-name "
        + "upstream-rq-per-try-timeout-ms upstream-rq-timeout-alt-response upstream-rq-timeout-ms upstream-stream-duration-ms"
    )
        .Split(' ')
        .Select(static it => $"x-envoy-{it}")
        .ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// Sets the call's <see cref="HttpCall.Request"/>. Returns the reply for a rejected request, or null if the request
    /// may continue.
    /// </summary>
    public static LocalReply? Prepare(HttpCall call)
    {
        var request = call.Context.Request;
        var tunnel = call.Context.Features.Get<IHttpExtendedConnectFeature>()?.Protocol;
        var target = NormalizeTarget(call.Context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget);
        call.Request = new RequestAttributes(tunnel is null ? request.Method : "GET", target, request.Headers)
        {
            Scheme = call.Chain.Tls is null ? "http" : "https",
        };
        var rejection =
            TakeVersion(call)
            ?? ValidateHead(request, call.Request)
            ?? TakeUpgrade(call, tunnel)
            ?? TakeValues(call)
            ?? TakeHeaders(call)
            ?? TakePath(call);
        if (rejection is { Status: 400 or 426 or 501 } && !HttpProtocol.IsHttp2(request.Protocol))
        {
            // The next bytes on the connection could belong to this request, so the connection is not reused.
            call.Downstream.Retire();
        }

        return rejection;
    }

    /// <summary>Returns the path and the query string, even if the target is an absolute URL.</summary>
    private static string NormalizeTarget(string raw) =>
        raw.StartsWith('/') || raw.Split("://", 2) is not [_, var rest] ? raw
        : rest.AsSpan().IndexOfAny('/', '?') is >= 0 and var at ? (rest[at] == '/' ? "" : "/") + rest[at..]
        : "/";

    /// <summary>
    /// Accepts HTTP/1.0 where applications call their upstreams, because nginx sends it by default. The upstream
    /// receives HTTP/1.1. Other proxies never send HTTP/1.0, so an inbound listener rejects it as Envoy does.
    /// </summary>
    private static LocalReply? TakeVersion(HttpCall call)
    {
        var request = call.Context.Request;
        if (!HttpProtocol.IsHttp10(request.Protocol))
        {
            return null;
        }

        if (call.Downstream.IsInbound)
        {
            return new LocalReply(426, "Upgrade Required", "DPE").Because(
                "a client uses HTTP/1.0, which an inbound listener does not support"
            );
        }

        // HopFields may have added `keep-alive` to a list, which in HTTP/1.0 would keep the connection open.
        if (request.Headers.Connection.ToString().Contains(',', StringComparison.Ordinal))
        {
            call.Downstream.Retire();
        }

        // HTTP/1.0 has no upgrades (RFC 9110, section 7.8), and does not require a host.
        request.Headers.Remove("Upgrade");
        request.Headers.TryAdd("Host", call.Downstream.Destination is IPEndPoint dialed ? $"{dialed}" : "localhost");
        return null;
    }

    private static LocalReply? ValidateHead(HttpRequest request, RequestAttributes attributes)
    {
        if (!Methods.Contains(attributes.Method))
        {
            return LocalReply.Malformed.Because("a request has an unknown method");
        }

        if (request.Headers.Host is not [{ Length: > 0 }])
        {
            return LocalReply.Malformed.Because("a request has no host");
        }

        if (
            attributes.Target.AsSpan().ContainsAnyExceptInRange('!', '~')
            || attributes.Target.Contains('#', StringComparison.Ordinal)
        )
        {
            return LocalReply.Malformed.Because("a request's target contains a character that is not allowed in a URL");
        }

        if (attributes.Method == "CONNECT" || !attributes.Target.StartsWith('/'))
        {
            return LocalReply.NoRoute.Because("a request has no path");
        }

        if (request.Headers.TransferEncoding is not { Count: > 0 } codings)
        {
            return null;
        }

        // RFC 9112, section 6.1, and RFC 9113, section 8.2.2.
        if (!HttpProtocol.IsHttp11(request.Protocol))
        {
            return LocalReply.Malformed.Because($"a request has Transfer-Encoding, which {request.Protocol} forbids");
        }

        // Kestrel renames Content-Length to X-Content-Length in a chunked request.
        if (request.Headers.ContainsKey("X-Content-Length") || request.ContentLength is not null)
        {
            return LocalReply.Malformed.Because("a request has both Content-Length and chunked Transfer-Encoding");
        }

        if ("chunked".Equals(codings, StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        return new LocalReply(501, "Not Implemented", "DPE").Because("a request has an unknown transfer coding");
    }

    /// <summary>
    /// Only a WebSocket may take over a connection, because any other protocol could carry requests that bypass the
    /// intentions.
    /// </summary>
    private static LocalReply? TakeUpgrade(HttpCall call, string? tunnel)
    {
        var headers = call.Request.Headers;
        var protocol =
            tunnel
            ?? (
                call.Context.Features.Get<IHttpUpgradeFeature>()?.IsUpgradableRequest == true
                    ? headers.Upgrade.ToString()
                    : ""
            );
        call.IsWebSocket =
            call.Table.AllowsWebSockets
            && call.Request.Method == "GET"
            && protocol.Equals("websocket", StringComparison.OrdinalIgnoreCase);
        if (call.IsWebSocket)
        {
            // HTTP/2 has no such header. Intentions and filters must see the request that the application will get.
            headers.Upgrade = "websocket";
            return null;
        }

        headers.Remove("Upgrade");

        // Clients offer these upgrades on their own, and expect a server to ignore them. For example, Apache's
        // HttpClient 5.4 offers TLS (RFC 2817).
        return tunnel is null && (protocol is "" or "h2c" || protocol.StartsWith("TLS/", StringComparison.Ordinal))
            ? null
            : new LocalReply(403, "", "").Because("a request asks for an upgrade to a protocol other than WebSocket");
    }

    /// <summary>
    /// Gives each header the single value that filters and routes read. HTTP/2 keeps the white space around a value,
    /// and HTTP/1.1 does not.
    /// </summary>
    private static LocalReply? TakeValues(HttpCall call)
    {
        var headers = call.Request.Headers;
        List<(string Name, string Value)>? changed = null;
        foreach (var (name, values) in headers)
        {
            var value = HeaderSyntax.Join(name, values);
            if (!HeaderSyntax.IsValue(value))
            {
                return LocalReply.Malformed.Because("the value of a request header contains a control character");
            }

            if (values != value)
            {
                (changed ??= []).Add((name, value));
            }

            if (values.Count > 1)
            {
                (call.Request.RepeatedHeaders ??= new(StringComparer.OrdinalIgnoreCase))[name] = values;
            }
        }

        changed?.ForEach(it => headers[it.Name] = it.Value);
        return null;
    }

    /// <summary>
    /// Removes the hop-by-hop headers before the intentions are evaluated, so that the intentions see the headers that
    /// the application gets.
    /// </summary>
    private static LocalReply? TakeHeaders(HttpCall call)
    {
        var headers = call.Request.Headers;
        foreach (var name in HopFields.NamedBy(headers.Connection))
        {
            headers.Remove(name);
        }

        var underscores =
            call.Table.Settings.CommonHttpProtocolOptions?.HeadersWithUnderscoresAction ?? UnderscoreAction.Allow;
        var isExternal = call.Downstream.Identity == DownstreamIdentity.Anonymous;
        List<string>? dropped = null;
        foreach (var (name, _) in headers)
        {
            var hasUnderscore = underscores != UnderscoreAction.Allow && name.Contains('_', StringComparison.Ordinal);
            if (!HeaderSyntax.IsName(name) || (hasUnderscore && underscores == UnderscoreAction.RejectRequest))
            {
                return LocalReply.Malformed.Because(
                    "the name of a request header contains a character that is not allowed"
                );
            }

            if (hasUnderscore || (isExternal && InternalHeaders.Contains(name)))
            {
                (dropped ??= []).Add(name);
            }
        }

        dropped?.ForEach(name => headers.Remove(name));
        CallerHeader.Apply(call);
        headers.TryAdd("x-forwarded-proto", call.Request.Scheme);
        if (!headers.ContainsKey("x-request-id"))
        {
            headers["x-request-id"] = NewRequestId();
        }

        return null;
    }

    private static LocalReply? TakePath(HttpCall call)
    {
        var (settings, request) = (call.Table.Settings, call.Request);

        // The mesh config entry has no field for these segments. They bypass a path rule as an escaped slash does.
        if (
            settings.PathWithEscapedSlashesAction == SlashAction.RejectRequest
            && RequestPath.HasDotSegmentWithParameter(request.Path)
        )
        {
            return LocalReply.Malformed.Because("a request's path has a dot segment with a parameter, such as /..;/");
        }

        var slashes = RequestPath.HasEscapedSlash(request.Path)
            ? settings.PathWithEscapedSlashesAction
            : SlashAction.KeepUnchanged;
        var given = slashes is SlashAction.UnescapeAndForward or SlashAction.UnescapeAndRedirect
            ? RequestPath.WithSlashesUnescaped(request.Path)
            : request.Path;
        if (
            slashes == SlashAction.RejectRequest
            || (settings.NormalizePath == true ? RequestPath.Normalized(given) : given) is not { } path
        )
        {
            return LocalReply.Malformed.Because("a request's path has an escape that is malformed or not allowed");
        }

        path = settings.MergeSlashes ? RequestPath.WithSlashesMerged(path) : path;
        if (path != request.Path)
        {
            call.Request = new RequestAttributes(
                request.Method,
                path + request.Target[request.Path.Length..],
                request.Headers
            )
            {
                Scheme = request.Scheme,
                RepeatedHeaders = request.RepeatedHeaders,
            };
        }

        // A location that starts with two slashes would name another host.
        return slashes == SlashAction.UnescapeAndRedirect
            ? new LocalReply(307, "", "") { Location = "/" + call.Request.Target.TrimStart('/', '\\') }
            : null;
    }

    /// <summary>
    /// Returns a version 4 UUID. The ID is not a secret, and <see cref="Guid.NewGuid"/> would make a system call for
    /// each request.
    /// </summary>
    private static string NewRequestId()
    {
        Span<byte> bytes = stackalloc byte[16];
        Random.Shared.NextBytes(bytes);
        (bytes[6], bytes[8]) = ((byte)(bytes[6] & 0x0f | 0x40), (byte)(bytes[8] & 0x3f | 0x80));
        return new Guid(bytes, bigEndian: true).ToString();
    }
}
