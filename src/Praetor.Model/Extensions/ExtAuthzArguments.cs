using System.Globalization;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Extensions;

/// <summary>The arguments of <c>builtin/ext-authz</c>, which asks a service whether a request or connection is allowed.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ExtAuthzArguments : IExtensionArguments
{
    /// <summary>Empty is <c>connect-proxy</c>.</summary>
    public string ProxyType { get; init; } = "";

    /// <summary><c>inbound</c>, which empty means too, or <c>outbound</c>.</summary>
    public string ListenerType { get; init; } = "";

    public FilterPlace InsertOptions { get; init; } = FilterPlace.Empty;

    public ExtAuthzConfig Config { get; init; } = ExtAuthzConfig.Empty;

    public string? Fault() =>
        EnvoyExtensionRules.ListOf(
            EnvoyExtensionRules.FaultOfProxyType(ProxyType),
            ListenerType.Length == 0 ? null : EnvoyExtensionRules.FaultOfListenerType(ListenerType),
            (Config.GrpcService, Config.HttpService) switch
            {
                ({ } grpc, null) => FaultOf("GrpcService", grpc.Target),
                (null, { } http) => FaultOf("HttpService", http.Target),
                _ => "exactly one of GrpcService or HttpService must be set",
            }
        );

    private static string? FaultOf(string field, ExtensionTarget? target)
    {
        var faults = target is null
            ? EnvoyExtensionRules.ListOf($"{field}.Target must be set")
            : EnvoyExtensionRules.ListOf(
                (target.Service.Name.Length == 0) == (target.Uri.Length == 0)
                    ? "exactly one of Target.Service or Target.URI must be set"
                    : null,
                target.Uri.Length == 0 ? null : FaultOfAddress(target.Uri),
                target.FaultOfTimeout("Target")
            );
        return faults is null ? null : $"failed to validate Config.{field}: {faults}";
    }

    /// <summary>A call to an address has no TLS, so it must stay on the machine.</summary>
    private static string? FaultOfAddress(string uri)
    {
        var address = uri[(uri.IndexOf("://", StringComparison.Ordinal) is var scheme and >= 0 ? scheme + 3 : 0)..];
        var colon = address.LastIndexOf(':');
        return colon < 0
            || !ushort.TryParse(address.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out _)
                ? $"invalid format for Target.URI {GoQuote.Quote(uri)}: expected host:port"
            : address[..colon] is "localhost" or "127.0.0.1" or "[::1]" ? null
            : $"invalid host for Target.URI {GoQuote.Quote(uri)}: expected \"localhost\", \"127.0.0.1\", or \"::1\"";
    }
}

/// <summary>Where a new filter stands among those of a listener.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record FilterPlace
{
    /// <summary><c>First</c>, <c>Last</c>, or <c>Before</c> or <c>After</c> with <c>FirstMatch</c> or <c>LastMatch</c>.</summary>
    public string Location { get; init; } = "";

    /// <summary>The filter that a match is looked for by.</summary>
    public string FilterName { get; init; } = "";
}

/// <summary>The settings of Envoy's filter <c>ext_authz</c>. Exactly one of the two services is set.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ExtAuthzConfig
{
    public ExtAuthzGrpcService? GrpcService { get; init; }

    public ExtAuthzHttpService? HttpService { get; init; }

    public string BootstrapMetadataLabelsKey { get; init; } = "";

    public bool? ClearRouteCache { get; init; }

    public bool? IncludePeerCertificate { get; init; }

    public IReadOnlyList<string>? MetadataContextNamespaces { get; init; }

    /// <summary>The HTTP status if the service fails; null is 403.</summary>
    public int? StatusOnError { get; init; }

    /// <summary>Empty is <c>response</c>.</summary>
    public string StatPrefix { get; init; } = "";

    public ExtAuthzRequestBody? WithRequestBody { get; init; }
}

/// <summary>How much of the body of a request the service gets.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ExtAuthzRequestBody
{
    public long MaxRequestBytes { get; init; }

    public bool AllowPartialMessage { get; init; }

    public bool PackAsBytes { get; init; }
}

/// <summary>A service that decides by gRPC.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ExtAuthzGrpcService
{
    public ExtensionTarget? Target { get; init; }

    public string Authority { get; init; } = "";

    public IReadOnlyList<HeaderValue>? InitialMetadata { get; init; }
}

/// <summary>A service that decides by HTTP.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ExtAuthzHttpService
{
    public ExtensionTarget? Target { get; init; }

    public string PathPrefix { get; init; } = "";

    public ExtAuthzRequest? AuthorizationRequest { get; init; }

    public ExtAuthzResponse? AuthorizationResponse { get; init; }
}

/// <summary>The headers that the service gets.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ExtAuthzRequest
{
    public IReadOnlyList<TextMatcher>? AllowedHeaders { get; init; }

    public IReadOnlyList<HeaderValue>? HeadersToAdd { get; init; }
}

/// <summary>Where the headers of the service's answer go.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ExtAuthzResponse
{
    public IReadOnlyList<TextMatcher>? AllowedUpstreamHeaders { get; init; }

    public IReadOnlyList<TextMatcher>? AllowedUpstreamHeadersToAppend { get; init; }

    public IReadOnlyList<TextMatcher>? AllowedClientHeaders { get; init; }

    public IReadOnlyList<TextMatcher>? AllowedClientHeadersOnSuccess { get; init; }

    public IReadOnlyList<TextMatcher>? DynamicMetadataFromHeaders { get; init; }
}

/// <summary>The name and the value of a header.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record HeaderValue
{
    public string Key { get; init; } = "";

    public string Value { get; init; } = "";
}

/// <summary>A test of the name of a header. One of the five texts is set.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record TextMatcher
{
    public string Contains { get; init; } = "";

    public string Exact { get; init; } = "";

    public string Prefix { get; init; } = "";

    public string SafeRegex { get; init; } = "";

    public string Suffix { get; init; } = "";

    public bool IgnoreCase { get; init; }
}
