using System.Text.RegularExpressions;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Text;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Resources;

/// <summary>
/// Validates the operators in header values and access log formats, such as <c>%REQ(:PATH):10%</c>. Envoy rejects a whole
/// listener or route configuration for one wrong operator. The rules are those of
/// https://www.envoyproxy.io/docs/envoy/latest/configuration/advanced/substitution_formatter
/// </summary>
internal static partial class FormatOperators
{
    /// <summary>Validates and returns a format.</summary>
    /// <exception cref="RenderException">Envoy would reject the format.</exception>
    public static string Checked(string format)
    {
        for (var at = format.IndexOf('%', StringComparison.Ordinal); at >= 0; at = format.IndexOf('%', at))
        {
            var found = Operator().Match(format, at);
            if (!found.Success)
            {
                throw new RenderException("a percent sign begins no operator. Write a literal percent sign as %%");
            }

            // The error omits the argument and the text around the operator, which can be a credential.
            if (
                found.Groups["name"] is { Success: true, Value: var name }
                && Validate(name, found.Groups["argument"].Value, found.Groups["length"].Success) is { } fault
            )
            {
                throw new RenderException($"the operator {GoQuote.Quote(name)} {fault}");
            }

            at += found.Length;
        }

        return format;
    }

    /// <summary>Validates the strings of a JSON format at any depth, and returns the format.</summary>
    /// <exception cref="RenderException">Envoy would reject the format.</exception>
    public static Struct Checked(Struct format)
    {
        var values = new Stack<Value>(format.Fields.Values);
        while (values.TryPop(out var value))
        {
            Checked(value.StringValue);
            foreach (var inner in value.StructValue?.Fields.Values ?? value.ListValue?.Values ?? [])
            {
                values.Push(inner);
            }
        }

        return format;
    }

    private static string? Validate(string name, string argument, bool hasLength)
    {
        if (FindSyntax(name) is not var (isValid, takesLength))
        {
            return "is unknown to Envoy";
        }

        if (!isValid(argument))
        {
            return argument.Length == 0 ? "needs an argument" : "does not take this argument";
        }

        return hasLength && !takesLength ? "does not take a length" : null;
    }

    private static (Func<string, bool> IsValid, bool TakesLength)? FindSyntax(string name) =>
        name switch
        {
            "REQ"
            or "REQUEST_HEADER"
            or "REQ_WITHOUT_QUERY"
            or "RESP"
            or "RESPONSE_HEADER"
            or "RESPONSE_TRAILER"
            or "TRAILER" => (static it => it.Length > 0 && it.AsSpan().Count('?') <= 1, true),
            "FILTER_STATE" or "UPSTREAM_FILTER_STATE" => (
                static it =>
                    it.Split(':') is [not ""] or [not "", "" or "PLAIN" or "TYPED"] or [not "", "FIELD", not ""],
                true
            ),
            "CEL"
            or "TYPED_CEL"
            or "COALESCE"
            or "ENVIRONMENT"
            or "FILE_CONTENT"
            or "PER_REQUEST_STATE"
            or "QUERY_PARAM"
            or "SECRET"
            or "METADATA"
            or "CLUSTER_METADATA"
            or "DYNAMIC_METADATA"
            or "UPSTREAM_METADATA" => (static it => it.Length > 0, true),
            "PATH" => (
                static it =>
                    it.Split(':')
                        is ["" or "WQ" or "NQ"]
                            or ["" or "WQ" or "NQ", "" or "ORIG" or "PATH" or "ORIG_OR_PATH"],
                true
            ),
            "QUERY_PARAMS" => (static it => it is "" or "ORIG" or "DECODED", true),
            "COMMON_DURATION" => (static it => it.Split(':') is [_, _] or [_, _, "ms" or "us" or "ns"], false),
            "GRPC_STATUS" => (static it => it is "" or "CAMEL_STRING" or "SNAKE_STRING" or "NUMBER", false),
            _ when WithOptionalArgument().IsMatch(name) => (static _ => true, false),
            _ when WithoutArgument().IsMatch(name) => (static it => it.Length == 0, false),
            _ => null,
        };

    /// <summary>An escaped percent sign, or an operator. An argument ends at the first bracket that ends the operator.</summary>
    [GeneratedRegex(@"\G%(?:(?<name>[A-Z0-9_]+)(?:\((?<argument>.*?)\))?(?::(?<length>[0-9]+))?)?%")]
    private static partial Regex Operator();

    [GeneratedRegex(
        """
            ^( (START|EMIT)_TIME(_LOCAL)? | (UP|DOWN)STREAM_PEER_CERT_V_(START|END) | REQUESTED_SERVER_NAME
                | RESPONSE_CODE_DETAILS | (UPSTREAM|DOWNSTREAM(_DIRECT)?)_(LOCAL|REMOTE)_ADDRESS_WITHOUT_PORT )$
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex WithOptionalArgument();

    [GeneratedRegex(
        """
            ^( ACCESS_LOG_TYPE | BYTES_RECEIVED | BYTES_RETRANSMITTED | BYTES_SENT | CONNECTION_ID
                | CONNECTION_TERMINATION_DETAILS | CUSTOM_FLAGS | DURATION | FILTER_CHAIN_NAME | GRPC_STATUS_NUMBER
                | HOSTNAME | LOCAL_REPLY_BODY | PACKETS_RETRANSMITTED | PROTOCOL | REQUEST_(TX_)?DURATION
                | REQUEST_HEADERS_BYTES | RESPONSE_CODE | RESPONSE_(TX_)?DURATION | RESPONSE_FLAGS(_LONG)?
                | RESPONSE_(HEADERS|TRAILERS)_BYTES | ROUNDTRIP_DURATION | ROUTE_NAME | (SPAN|STREAM|TRACE|UNIQUE)_ID
                | TLS_JA[34]_FINGERPRINT | VIRTUAL_CLUSTER_NAME
                | (UP|DOWN)STREAM_(WIRE|HEADER|DECOMPRESSED_HEADER)_BYTES_(SENT|RECEIVED)
                | (UP|DOWN)STREAM_(TRANSPORT_FAILURE_REASON|LOCAL_CLOSE_REASON|DETECTED_CLOSE_TYPE)
                | (UP|DOWN)STREAM_TLS_(CIPHER|GROUP|SESSION_ID|VERSION)
                | (UP|DOWN)STREAM_(LOCAL|PEER)_(DNS|IP|URI)_SAN | (UP|DOWN)STREAM_PEER_(CERT|ISSUER|SUBJECT)
                | (UPSTREAM|DOWNSTREAM(_DIRECT)?)_(LOCAL|REMOTE)_(ADDRESS|PORT)
                | DOWNSTREAM_(DIRECT_)?LOCAL_ADDRESS_ENDPOINT_ID | DOWNSTREAM_HANDSHAKE_DURATION
                | DOWNSTREAM_LOCAL_SUBJECT | DOWNSTREAM_(LOCAL|PEER)_(EMAIL|OTHERNAME)_SAN
                | DOWNSTREAM_PEER_(FINGERPRINT|CHAIN_FINGERPRINTS)_(1|256)
                | DOWNSTREAM_PEER_(SERIAL|CHAIN_SERIALS|ISSUER_SERIAL|ISSUER_FINGERPRINT_256)
                | UPSTREAM_CLUSTER(_RAW)? | UPSTREAM_CONNECTION_(ID|IDS_ATTEMPTED|POOL_READY_DURATION) | UPSTREAM_HOST
                | UPSTREAM_HOST_NAME(_WITHOUT_PORT)? | UPSTREAM_HOST(S|_NAMES)_ATTEMPTED(_WITHOUT_PORT)?
                | UPSTREAM_PROTOCOL | UPSTREAM_REMOTE_ADDRESS_ENDPOINT_ID | UPSTREAM_REQUEST_ATTEMPT_COUNT
                | UPSTREAM_SERVER_NAME )$
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex WithoutArgument();
}
