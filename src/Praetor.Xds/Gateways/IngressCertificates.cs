using Envoy.Config.Core.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Foundation.Text;
using Praetor.Mesh.CA;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Praetor.Xds.Secrets;

namespace Praetor.Xds.Gateways;

/// <summary>
/// Configures TLS for an ingress gateway. For each field, the service overrides the listener, and the listener
/// overrides the gateway.
/// </summary>
/// <param name="context">Provides the leaf certificate.</param>
/// <param name="frontend">The gateway, whose resources get the secrets.</param>
/// <param name="entry">The gateway's config entry.</param>
internal sealed class IngressCertificates(RenderContext context, Frontend frontend, IngressGateway entry)
{
    // As in Consul.
    private static readonly GoDuration SdsTimeout = GoDuration.FromSeconds(5);

    private ServiceLeafQuery? _leaf;

    /// <summary>
    /// Uses the SDS certificate if one is configured, and otherwise a leaf certificate from the mesh CA. Returns null
    /// for a listener without TLS.
    /// </summary>
    /// <exception cref="RenderException">
    /// There is no leaf certificate. The listener must not fall back to plaintext.
    /// </exception>
    public TransportSocket? Build(IngressListener listener)
    {
        if (First(listener.Tls?.Sds?.CertResource, entry.Tls.Sds?.CertResource).Length > 0)
        {
            return BuildSds(listener, own: null);
        }

        if (!entry.Tls.Enabled && listener.Tls?.Enabled != true)
        {
            return null;
        }

        // Clusters present a separate leaf certificate without DNS names, so that adding a host changes no cluster.
        var identity = MeshIdentity.Find(context, frontend.Gateway.Name, frontend.Gateway.Style.CertificateForm);
        var leaf = context.Read(_leaf ??= LeafForHosts());
        if (identity is null || leaf is null)
        {
            throw new RenderException("it has no certificate");
        }

        identity = identity with { Secret = LeafSecret.ForIngress(_leaf), Leaf = leaf };
        return Accepting(identity.BuildFrontContext(frontend.Resources, BuildParameters(listener)), listener);
    }

    /// <summary>Null for a service without a certificate of its own.</summary>
    public TransportSocket? Build(IngressListener listener, IngressService service) =>
        service.Tls?.Sds is { CertResource.Length: > 0 } own ? BuildSds(listener, own) : null;

    private TransportSocket BuildSds(IngressListener listener, SdsCertificate? own)
    {
        var service = new GrpcService
        {
            EnvoyGrpc = new()
            {
                ClusterName = First(own?.ClusterName, listener.Tls?.Sds?.ClusterName, entry.Tls.Sds?.ClusterName),
            },
            Timeout = SdsTimeout.ToDuration(),
        };
        var secret = new SdsSecretConfig
        {
            Name = First(own?.CertResource, listener.Tls?.Sds?.CertResource, entry.Tls.Sds?.CertResource),
            SdsConfig = new ConfigSource
            {
                ApiConfigSource = new ApiConfigSource
                {
                    ApiType = ApiConfigSource.Types.ApiType.Grpc,
                    TransportApiVersion = ApiVersion.V3,
                    GrpcServices = { service },
                },
                ResourceApiVersion = ApiVersion.V3,
            },
        };
        return Accepting(
            new CommonTlsContext { TlsParams = BuildParameters(listener), TlsCertificateSdsSecretConfigs = { secret } },
            listener
        );
    }

    /// <summary>Requests a leaf certificate for the ingress DNS names and for all hosts in the config entry.</summary>
    private ServiceLeafQuery LeafForHosts()
    {
        var agentSettings = context.AgentSettings;
        var names = agentSettings
            .Domains.SelectMany(domain =>
                (string[])[$"*.ingress.{domain}", $"*.ingress.{agentSettings.Datacenter}.{domain}"]
            )
            .Concat(
                from listener in entry.Listeners ?? []
                from service in listener.Services ?? []
                from host in service.Hosts ?? []
                select host.Split(':')[0]
            )
            .Where(ServerNames.CanBeMatched)
            .Distinct(StringComparer.Ordinal)
            .ToList();

        // The CA would reject the whole certificate, and all other hosts would fail too.
        var rules = new LeafRules(
            TrustDomain: "",
            agentSettings.Datacenter,
            agentSettings.Domains is [var main, ..] ? main : "consul"
        );
        foreach (var reserved in names.FindAll(rules.IsReserved))
        {
            context.Note(
                $"the certificate lacks the host {GoQuote.Quote(reserved)}, which looks like the name of a server"
            );
            names.Remove(reserved);
        }

        return new ServiceLeafQuery(frontend.Gateway.Name) { DnsNames = string.Join(' ', names) };
    }

    private TlsParameters BuildParameters(IngressListener listener) =>
        MeshIdentity.BuildParameters(
            First(listener.Tls?.TlsMinVersion, entry.Tls.TlsMinVersion),
            First(listener.Tls?.TlsMaxVersion, entry.Tls.TlsMaxVersion),
            listener.Tls?.CipherSuites is { Count: > 0 } own ? own : entry.Tls.CipherSuites
        );

    private static TransportSocket Accepting(CommonTlsContext common, IngressListener listener) =>
        MeshIdentity.Accepting(common, listener.Protocol, requiresCertificate: false);

    private static string First(params string?[] settings) => Array.Find(settings, static it => it?.Length > 0) ?? "";
}
