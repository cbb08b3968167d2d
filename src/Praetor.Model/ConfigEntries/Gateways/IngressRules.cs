using Praetor.Foundation.Text;
using static Praetor.Model.ConfigEntries.EntryRules;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>
/// Validates an <see cref="IngressGateway"/> in isolation. The error texts and their order are Consul's.
/// </summary>
internal static class IngressRules
{
    private const string ClusterRequired = "TLS.SDS.ClusterName is required if CertResource is set";

    public static string? Validate(IngressGateway gateway)
    {
        var ports = new HashSet<int>();
        return ValidateMeta(gateway.Meta)
            ?? Validate(gateway.Tls)
            ?? (gateway.Tls.Sds is { ClusterName: "", CertResource: not "" } ? ClusterRequired : null)
            ?? ValidateFirst(
                gateway.Listeners,
                (listener, _) =>
                    ports.Add(listener.Port)
                        ? Validate(listener, gateway.Tls)
                        : $"port {listener.Port} declared on two listeners"
            );
    }

    private static string? Validate(IngressTls tls) =>
        TlsParameterRules.Validate((tls.TlsMinVersion, tls.TlsMaxVersion), tls.CipherSuites);

    private static string? Validate(IngressListener listener, IngressTls gateway) =>
        listener switch
        {
            { Protocol: not ("tcp" or "http" or "http2" or "grpc") } =>
                $"protocol must be 'tcp', 'http', 'http2', or 'grpc'. '{listener.Protocol}' is an unsupported protocol",
            { Services: null or [] } => $"No service declared for listener with port {listener.Port}",
            { Protocol: "tcp", Services.Count: > 1 } => At(
                listener,
                "Multiple services per listener are only supported for L7 protocols, 'http', 'grpc' and 'http2'"
            ),
            _ => Validate(listener.Tls ?? IngressTls.Empty)
                ?? At(listener, ValidateSds(listener, gateway))
                ?? ValidateServices(listener, gateway),
        };

    private static string? ValidateSds(IngressListener listener, IngressTls gateway) =>
        (gateway.Sds ?? SdsCertificate.Empty, listener.Tls?.Sds ?? SdsCertificate.Empty) switch
        {
            ({ ClusterName: not "", CertResource: "" }, { CertResource: "" }) =>
                "TLS.SDS.CertResource is required if ClusterName is set for gateway",
            (_, { ClusterName: not "", CertResource: "" }) =>
                "TLS.SDS.CertResource is required if ClusterName is set for listener",
            ({ ClusterName: "" }, { ClusterName: "", CertResource: not "" }) => ClusterRequired,
            _ => null,
        };

    private static string? ValidateServices(IngressListener listener, IngressTls gateway)
    {
        var names = new HashSet<string>(NameCase.Comparer);
        var hosts = new HashSet<string>(StringComparer.Ordinal);
        var inheritsCluster = CountSet(gateway.Sds?.ClusterName ?? "", listener.Tls?.Sds?.ClusterName ?? "") > 0;
        return ValidateFirst(
            listener.Services,
            (service, _) =>
                (listener.Protocol == "tcp" ? ValidateTcpService(service, listener) : null)
                ?? At(listener, ValidateListing(service, isRepeated: !names.Add(service.Name)))
                ?? At(listener, service, ValidateSds(service, inheritsCluster))
                ?? ValidateFirst(
                    service.Hosts,
                    (host, _) =>
                        hosts.Add(host)
                            ? ValidateHost(host, gateway.Enabled)
                            : At(listener, "Hosts must be unique within a specific listener")
                )
        );
    }

    private static string? ValidateTcpService(IngressService service, IngressListener listener)
    {
        if (service.RequestHeaders?.ChangesAny() == true)
        {
            return At(listener, service, "request headers only valid for http, http2 and grpc protocols");
        }

        if (service.ResponseHeaders?.ChangesAny() == true)
        {
            return At(listener, service, "response headers only valid for http, http2 and grpc protocols");
        }

        if (service.Name == "*")
        {
            return At(listener, "Wildcard service name is only valid for protocol = 'http'");
        }

        if (service.Hosts?.Count > 0)
        {
            return At(listener, "Associating hosts to a service is not supported for the tcp protocol");
        }

        return null;
    }

    private static string? ValidateListing(IngressService service, bool isRepeated)
    {
        if (service.Name.Length == 0)
        {
            return "Service name cannot be blank";
        }

        if (service is { Name: "*", Hosts.Count: > 0 })
        {
            return "Associating hosts to a wildcard service is not supported";
        }

        if (isRepeated)
        {
            return $"Service {service.Name} cannot be added multiple times";
        }

        return null;
    }

    private static string? ValidateSds(IngressService service, bool inheritsCluster)
    {
        if (service.Tls?.Sds is not { CertResource: not "" } sds)
        {
            return null;
        }

        if (service.Hosts is null or [])
        {
            return "A service specifying TLS.SDS.CertResource must have at least one item in Hosts";
        }

        if (sds.ClusterName.Length == 0 && !inheritsCluster)
        {
            return ClusterRequired;
        }

        return null;
    }

    private static string? ValidateHost(string host, bool hasTls)
    {
        if (host == "*")
        {
            return (
                hasTls
                    ? "Host '*' is not allowed when TLS is enabled, all hosts must be valid DNS records to add as a DNSSAN"
                    : null
            );
        }

        if (!IsHostName(host))
        {
            return $"Host {GoQuote.Quote(host)} must be a valid DNS hostname";
        }

        if (HasInnerWildcard(host))
        {
            return $"Host {GoQuote.Quote(host)} is not valid, a wildcard specifier is only allowed as the leftmost label";
        }

        return null;
    }

    private static string? At(IngressListener listener, string? fault) =>
        fault is null ? null : $"{fault} (listener on port {listener.Port})";

    private static string? At(IngressListener listener, IngressService service, string? fault) =>
        fault is null ? null : $"{fault} (service {GoQuote.Quote(service.Name)} on listener on port {listener.Port})";
}
