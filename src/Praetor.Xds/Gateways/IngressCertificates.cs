using Envoy.Config.Core.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>
/// How an ingress gateway accepts TLS. Field by field, a service's settings win over its listener's, and those over the
/// gateway's.
/// </summary>
/// <param name="context">For the leaf.</param>
/// <param name="gateway">The name of its service.</param>
/// <param name="entry">Its config entry.</param>
internal sealed class IngressCertificates(RenderContext context, string gateway, IngressGateway entry)
{
    // As in Consul.
    private static readonly GoDuration SdsTimeout = GoDuration.FromSeconds(5);

    private ServiceLeafQuery? _leaf;

    /// <summary>
    /// With a certificate of an SDS cluster if one is named, else with a leaf of the mesh; null for a listener without
    /// TLS.
    /// </summary>
    /// <exception cref="RenderException">There is no leaf. The listener must not go on without TLS.</exception>
    public TransportSocket? Of(IngressListener listener)
    {
        if (First(listener.Tls?.Sds?.CertResource, entry.Tls.Sds?.CertResource).Length > 0)
        {
            return OfSds(listener, own: null);
        }

        if (!entry.Tls.Enabled && listener.Tls?.Enabled != true)
        {
            return null;
        }

        // Clusters show the leaf without DNS names, so that a new host changes none of them.
        var (identity, leaf) = (MeshIdentity.Of(context, gateway), context.Read(_leaf ??= LeafForHosts()));
        return identity is null || leaf is null
            ? throw new RenderException("it has no certificate")
            : Accepting((identity with { Leaf = leaf }).ContextOf(ParametersOf(listener)), listener);
    }

    /// <summary>Null for a service without a certificate of its own.</summary>
    public TransportSocket? Of(IngressListener listener, IngressService service) =>
        service.Tls?.Sds is { CertResource.Length: > 0 } own ? OfSds(listener, own) : null;

    private TransportSocket OfSds(IngressListener listener, SdsCertificate? own)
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
            new CommonTlsContext { TlsParams = ParametersOf(listener), TlsCertificateSdsSecretConfigs = { secret } },
            listener
        );
    }

    /// <summary>For the names under which DNS finds ingress gateways, and for all hosts of the entry.</summary>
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
            .Distinct(StringComparer.Ordinal);
        return new ServiceLeafQuery(gateway) { DnsNames = string.Join(' ', names) };
    }

    private TlsParameters ParametersOf(IngressListener listener) =>
        MeshIdentity.ParametersOf(
            First(listener.Tls?.TlsMinVersion, entry.Tls.TlsMinVersion),
            First(listener.Tls?.TlsMaxVersion, entry.Tls.TlsMaxVersion),
            listener.Tls?.CipherSuites is { Count: > 0 } own ? own : entry.Tls.CipherSuites
        );

    private static TransportSocket Accepting(CommonTlsContext common, IngressListener listener) =>
        MeshIdentity.Accepting(common, listener.Protocol, requiresCertificate: false);

    private static string First(params string?[] settings) => Array.Find(settings, static it => it?.Length > 0) ?? "";
}
