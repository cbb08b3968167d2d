using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Extensions;

/// <summary>
/// The arguments of <c>builtin/ext-authz</c>, which asks a service whether a request or connection is allowed.
/// </summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ExtAuthzArguments : IExtensionArguments
{
    /// <summary>The default is <c>connect-proxy</c>.</summary>
    public string ProxyType { get; init; } = "";

    /// <summary><c>inbound</c> (the default) or <c>outbound</c>.</summary>
    public string ListenerType { get; init; } = "";

    public FilterPlace InsertOptions { get; init; } = FilterPlace.Empty;

    public ExtAuthzConfig Config { get; init; } = ExtAuthzConfig.Empty;

    public string? Fault() =>
        EnvoyExtensionRules.FormatList(
            EnvoyExtensionRules.ValidateProxyType(ProxyType),
            ListenerType.Length == 0 ? null : EnvoyExtensionRules.ValidateListenerType(ListenerType),
            (Config.GrpcService, Config.HttpService) switch
            {
                ({ } grpc, null) => grpc.Fault(),
                (null, { } http) => ExtensionTarget.Validate("HttpService", http.Target)
                    ?? EnvoyExtensionRules.ValidateFormats(
                        "HeadersToAdd",
                        http.AuthorizationRequest?.HeadersToAdd?.Select(static it => it.Value)
                    ),
                _ => "exactly one of GrpcService or HttpService must be set",
            }
        );
}

/// <summary>Where a new filter is inserted among a listener's filters.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record FilterPlace
{
    /// <summary>
    /// <c>First</c>, <c>Last</c>, or <c>Before</c> or <c>After</c> with <c>FirstMatch</c> or <c>LastMatch</c>.
    /// </summary>
    public string Location { get; init; } = "";

    /// <summary>The name of the existing filter to match.</summary>
    public string FilterName { get; init; } = "";
}

/// <summary>The settings of Envoy's filter <c>ext_authz</c>. Exactly one of the two services is set.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ExtAuthzConfig
{
    public ExtensionGrpcService? GrpcService { get; init; }

    public ExtAuthzHttpService? HttpService { get; init; }

    public string BootstrapMetadataLabelsKey { get; init; } = "";

    public bool? ClearRouteCache { get; init; }

    public bool? IncludePeerCertificate { get; init; }

    public IReadOnlyList<string>? MetadataContextNamespaces { get; init; }

    /// <summary>The HTTP status if the service fails; null is 403.</summary>
    public int? StatusOnError { get; init; }

    /// <summary>The default is <c>response</c>.</summary>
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

/// <summary>A service that an extension calls by gRPC.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ExtensionGrpcService
{
    public ExtensionTarget? Target { get; init; }

    public string Authority { get; init; } = "";

    public IReadOnlyList<HeaderValue>? InitialMetadata { get; init; }

    internal string? Fault() =>
        ExtensionTarget.Validate("GrpcService", Target)
        ?? EnvoyExtensionRules.ValidateFormats("InitialMetadata", InitialMetadata?.Select(static it => it.Value));
}

/// <summary>An authorization service that is called over HTTP.</summary>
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

/// <summary>Where the headers of the service's response go.</summary>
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

/// <summary>Matches a header name. One of the five strings is set.</summary>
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
