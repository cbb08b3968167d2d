using System.Globalization;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Praetor.Proxy.Http;

namespace Praetor.Proxy.Reporting;

/// <summary>
/// A format string with Envoy's command operators, such as <c>%REQ(:METHOD)%</c>, for an access log or a header value.
/// Unknown operators have no value. Immutable.
/// </summary>
/// <remarks>See https://www.envoyproxy.io/docs/envoy/latest/configuration/observability/access_log/usage.</remarks>
internal sealed partial class TrafficFormat
{
    private readonly List<Func<Traffic, object?>> _parts = [];

    public TrafficFormat(string format)
    {
        var end = 0;
        foreach (Match found in Operator().Matches(format))
        {
            AddText(format[end..found.Index]);
            var value =
                found.Value == "%%"
                    ? static _ => "%"
                    : Printable(CompileOperator(found.Groups["name"].Value, found.Groups["argument"].Value));
            _parts.Add(
                int.TryParse(found.Groups["length"].ValueSpan, CultureInfo.InvariantCulture, out var lengthMax)
                    ? traffic =>
                        value(traffic) is string text && text.Length > lengthMax ? text[..lengthMax] : value(traffic)
                    : value
            );
            end = found.Index + found.Length;
            OperatorCount += found.Value == "%%" ? 0 : 1;
        }

        AddText(format[end..]);
    }

    public int OperatorCount { get; }

    /// <param name="missing">The text that is written for an operator without a value.</param>
    /// <param name="lengthMax">Formatting stops after the first part that takes the text over this length.</param>
    public string Format(Traffic traffic, string missing, int lengthMax = int.MaxValue)
    {
        var text = new StringBuilder();
        for (var at = 0; at < _parts.Count && text.Length <= lengthMax; at++)
        {
            text.Append(CultureInfo.InvariantCulture, $"{_parts[at](traffic) ?? missing}");
        }

        return text.ToString();
    }

    /// <summary>
    /// The value for a JSON log. A format with a single operator can yield a <see cref="long"/> or null. Any other
    /// format yields a string.
    /// </summary>
    public object? FormatTyped(Traffic traffic) => _parts is [var only] ? only(traffic) : Format(traffic, missing: "-");

    private void AddText(string text) => _parts.AddRange(text.Length > 0 ? [_ => text] : []);

    /// <summary>
    /// Replaces control characters. A client chooses some values, such as the SNI, and could otherwise inject log
    /// lines.
    /// </summary>
    private static Func<Traffic, object?> Printable(Func<Traffic, object?> valueOf) =>
        traffic =>
            valueOf(traffic) is var value && value is string text && text.AsSpan().ContainsAnyExceptInRange(' ', '~')
                ? string.Concat(text.Select(static it => char.IsControl(it) ? ' ' : it))
                : value;

    private static Func<Traffic, object?> CompileOperator(string name, string argument) =>
        name switch
        {
            "START_TIME" => static it =>
                it.StartTime.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.fffZ", CultureInfo.InvariantCulture),
            "DURATION" => static it => (long)it.Duration.TotalMilliseconds,
            "BYTES_RECEIVED" => static it => it.BytesReceived,
            "BYTES_SENT" => static it => it.BytesSent,
            "RESPONSE_FLAGS" => static it => it.Failure is { Flag: { Length: > 0 } flag } ? flag : "-",
            "RESPONSE_CODE" => static it => it is HttpCall call ? (long)TrafficReports.GetStatus(call) : 0L,
            "RESPONSE_CODE_DETAILS" => static it =>
                it.Failure is { } failure ? failure.Cause
                : it is HttpCall ? "via_upstream"
                : null,
            "CONNECTION_TERMINATION_DETAILS" => static it => it.Downstream.CloseReason,
            "UPSTREAM_TRANSPORT_FAILURE_REASON" => static it =>
                it.Failure is { Flag: "UF" } failure ? failure.Cause : null,
            "UPSTREAM_HOST" or "UPSTREAM_REMOTE_ADDRESS" => static it => it.Host?.Name,
            "UPSTREAM_CLUSTER" => static it => it.Cluster?.Destination.Text,
            "DOWNSTREAM_LOCAL_ADDRESS" => static it => it.Downstream.Destination?.ToString(),
            "DOWNSTREAM_LOCAL_ADDRESS_WITHOUT_PORT" => static it =>
                (it.Downstream.Destination as IPEndPoint)?.Address.ToString(),
            "DOWNSTREAM_LOCAL_PORT" => static it => (long?)(it.Downstream.Destination as IPEndPoint)?.Port,
            "DOWNSTREAM_REMOTE_ADDRESS" or "DOWNSTREAM_DIRECT_REMOTE_ADDRESS" => static it =>
                it.Downstream.Remote?.ToString(),
            "DOWNSTREAM_REMOTE_ADDRESS_WITHOUT_PORT" or "DOWNSTREAM_DIRECT_REMOTE_ADDRESS_WITHOUT_PORT" => static it =>
                (it.Downstream.Remote as IPEndPoint)?.Address.ToString(),
            "DOWNSTREAM_PEER_URI_SAN" => static it => NullIfEmpty(it.Downstream.Identity.Uri),
            "DOWNSTREAM_LOCAL_URI_SAN" => static it => NullIfEmpty(it.Downstream.Chain?.Tls?.OwnUri),
            "REQUESTED_SERVER_NAME" => static it => NullIfEmpty(it.Downstream.ServerName),
            "HOSTNAME" => static _ => Dns.GetHostName(),
            _ => CompileCallOperator(name, argument.ToLowerInvariant().Split('?')) is var ofCall && ofCall is not null
                ? it => it is HttpCall call ? ofCall(call) : null
                : static _ => null,
        };

    /// <param name="fields">Header names. The first header that is present is used.</param>
    private static Func<HttpCall, object?>? CompileCallOperator(string name, string[] fields) =>
        name switch
        {
            "REQ" => call => fields.Select(call.Request.Header).OfType<string>().FirstOrDefault(),
            "RESP" => call =>
                fields.Select(it => (string?)call.Context.Response.Headers[it]).OfType<string>().FirstOrDefault(),
            "PROTOCOL" => static call => call.Context.Request.Protocol,
            "ROUTE_NAME" => static call => NullIfEmpty(call.Route?.Name),
            _ => null,
        };

    private static string? NullIfEmpty(string? text) => text is "" ? null : text;

    [GeneratedRegex(
        @"%%|%(?<name>[A-Z][A-Z0-9_]*)(?:\((?<argument>[^)]*)\))?(?::(?<length>[0-9]+))?%",
        RegexOptions.NonBacktracking
    )]
    private static partial Regex Operator();
}
