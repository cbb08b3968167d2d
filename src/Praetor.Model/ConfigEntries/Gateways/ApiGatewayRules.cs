using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries.Intentions;
using static Praetor.Model.ConfigEntries.EntryRules;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>Validates an <see cref="ApiGateway"/> in isolation. The error texts and their order are Consul's.</summary>
internal static class ApiGatewayRules
{
    public static string? Validate(ApiGateway gateway)
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        var byPort = new Dictionary<int, ApiGatewayListener>();
        return ValidateMeta(gateway.Meta)
            ?? (gateway.Listeners is null or [] ? "api gateway must have at least one listener" : null)
            ?? ValidateFirst(gateway.Listeners, (it, _) => ValidateListenerName(it.Name, names))
            ?? ValidateFirst(
                gateway.Listeners,
                (it, _) => byPort.TryAdd(it.Port, it) ? null : ValidateUniquePort((byPort[it.Port], it))
            )
            ?? ValidateFirst(gateway.Listeners, static (it, _) => Validate(it));
    }

    private static string? ValidateListenerName(string name, HashSet<string> seen)
    {
        if (!name.Split('.').All(IsLabel))
        {
            return $"listener name {GoQuote.Quote(name)} is invalid, must be at least 1 character and contain only letters, numbers, or dashes";
        }

        if (!seen.Add(name))
        {
            return $"found multiple listeners with the name {GoQuote.Quote(name)}";
        }

        return null;
    }

    private static string? ValidateUniquePort((ApiGatewayListener First, ApiGatewayListener Later) pair) =>
        (pair.First.Hostname, pair.First.Protocol) == (pair.Later.Hostname, pair.Later.Protocol)
            ? null
            : $"listeners {GoQuote.Quote(pair.First.Name)} and {GoQuote.Quote(pair.Later.Name)} cannot be merged";

    private static string? Validate(ApiGatewayListener listener) =>
        listener switch
        {
            { Protocol: not ("tcp" or "http") } =>
                $"unsupported listener protocol {GoQuote.Quote(listener.Protocol)}, must be one of 'tcp', or 'http'",
            { Protocol: "tcp", Hostname: not "" } => "hostname specification is not supported when using TCP",
            { Port: < 1 or > ushort.MaxValue } => $"listener port {listener.Port} not in the range 1-65535",
            _ when HasInnerWildcard(listener.Hostname) =>
                $"host {GoQuote.Quote(listener.Hostname)} is not valid, a wildcard specifier is only allowed as the left-most label",
            { Protocol: "tcp" } and ({ Default.Jwt.Providers.Count: > 0 } or { Override.Jwt.Providers.Count: > 0 }) =>
                "JWT policies are not supported when using TCP",
            _ => ValidateFirst(listener.Tls.Certificates, static (it, _) => ValidateCertificate(it))
                ?? TlsParameterRules.Validate(
                    (listener.Tls.MinVersion, listener.Tls.MaxVersion),
                    listener.Tls.CipherSuites
                )
                ?? IntentionRules.ValidateProviders(listener.Default?.Jwt)
                ?? IntentionRules.ValidateProviders(listener.Override?.Jwt)
                ?? ValidateHeaderSize(listener.MaxRequestHeadersKB),
        };

    private static string? ValidateCertificate(EntryReference certificate) =>
        certificate switch
        {
            { Kind: not (ConfigEntryKinds.InlineCertificate or ConfigEntryKinds.FileSystemCertificate) } =>
                $"unsupported certificate kind: {GoQuote.Quote(certificate.Kind)}, must be 'inline-certificate' or 'file-system-certificate'",
            { Name: "" } => "certificate reference must have a name",
            _ => null,
        };
}
