using Praetor.Proxy.Tls;
using CertificateMode = Envoy.Extensions.Filters.Network.HttpConnectionManager.V3.HttpConnectionManager.Types.ForwardClientCertDetails;
using Details = Envoy.Extensions.Filters.Network.HttpConnectionManager.V3.HttpConnectionManager.Types.SetCurrentClientCertDetails;

namespace Praetor.Proxy.Http;

/// <summary>
/// Passes the client's identity to the application in Envoy's <c>x-forwarded-client-cert</c>. This proxy has verified
/// only the last element. Earlier elements come from the client.
/// </summary>
internal static class CallerHeader
{
    private const string Name = "x-forwarded-client-cert";

    public static void Apply(HttpCall call)
    {
        var headers = call.Request.Headers;
        switch (call.Table.Settings.ForwardClientCertDetails, call.Downstream.Identity != DownstreamIdentity.Anonymous)
        {
            case (CertificateMode.AlwaysForwardOnly, _) or (CertificateMode.ForwardOnly, true):
                break;
            // An unclosed quote in the client's value would swallow this proxy's element.
            case (CertificateMode.AppendForward, true)
                when call.Request.Header(Name) is { } earlier && HasClosedQuotes(earlier):
                headers[Name] = $"{headers[Name]},{BuildElement(call)}";
                break;
            case (CertificateMode.AppendForward or CertificateMode.SanitizeSet, true):
                headers[Name] = BuildElement(call);
                break;
            default:
                headers.Remove(Name);
                break;
        }
    }

    private static bool HasClosedQuotes(string text) =>
        text.AsSpan().Count('"') % 2 == 0 && !text.Contains('\\', StringComparison.Ordinal);

    private static string BuildElement(HttpCall call)
    {
        if (call.Downstream.CallerHeader is not { } known || known.Item1 != call.Chain)
        {
            var details = call.Table.Settings.SetCurrentClientCertDetails ?? new Details();
            call.Downstream.CallerHeader = known = new(
                call.Chain,
                string.Join(';', FormatParts(call.Downstream.Identity, details).Prepend($"By={call.Chain.Tls?.OwnUri}"))
            );
        }

        return known.Item2;
    }

    private static IEnumerable<string> FormatParts(DownstreamIdentity caller, Details details) =>
        new[]
        {
            $"Hash={caller.Hash}",
            details.Cert ? $"Cert=\"{caller.EscapedPem}\"" : null,
            details.Chain ? $"Chain=\"{caller.EscapedPem}\"" : null,
            details.Subject == true ? $"Subject=\"{(IsPlain(caller.Subject) ? caller.Subject : "")}\"" : null,
            details.Uri
                ? $"URI={caller.Uri.Replace(",", "%2C", StringComparison.Ordinal).Replace(";", "%3B", StringComparison.Ordinal)}"
                : null,
        }
            .OfType<string>()
            .Concat(
                details.Dns
                    ? caller
                        .DnsNames.Where(static it => IsPlain(it) && !it.AsSpan().ContainsAny(",;="))
                        .Select(static it => $"DNS={it}")
                    : []
            );

    /// <summary>Prevents injection. A service chooses its DNS names, and could embed another identity in one.</summary>
    private static bool IsPlain(string text) =>
        !text.AsSpan().ContainsAnyExceptInRange(' ', '~') && !text.AsSpan().ContainsAny('"', '\\');
}
