using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Model.ConfigEntries;

/// <summary>The kinds of configuration entries.</summary>
public static class ConfigEntryKinds
{
    public const string ServiceDefaults = "service-defaults";
    public const string ServiceIntentions = "service-intentions";
    public const string ServiceRouter = "service-router";
    public const string ServiceSplitter = "service-splitter";
    public const string ServiceResolver = "service-resolver";
    public const string ProxyDefaults = "proxy-defaults";
    public const string IngressGateway = "ingress-gateway";
    public const string TerminatingGateway = "terminating-gateway";
    public const string ExportedServices = "exported-services";
    public const string Mesh = "mesh";
    public const string ApiGateway = "api-gateway";
    public const string BoundApiGateway = "bound-api-gateway";
    public const string HttpRoute = "http-route";
    public const string TcpRoute = "tcp-route";
    public const string InlineCertificate = "inline-certificate";
    public const string JwtProvider = "jwt-provider";
    public const string SamenessGroup = "sameness-group";

    /// <summary>The kinds that Consul 1.16 knows.</summary>
    public static readonly IReadOnlyList<string> All =
    [
        ServiceDefaults,
        ProxyDefaults,
        ServiceRouter,
        ServiceSplitter,
        ServiceResolver,
        IngressGateway,
        TerminatingGateway,
        ServiceIntentions,
        Mesh,
        ExportedServices,
        SamenessGroup,
        ApiGateway,
        BoundApiGateway,
        HttpRoute,
        TcpRoute,
        InlineCertificate,
        JwtProvider,
    ];

    /// <summary>The kinds that can be written. Entries of the others can only be read.</summary>
    private static readonly ConfigEntryKind[] Writable =
    [
        new ConfigEntryKind<ExportedServices>(ExportedServices),
        new ConfigEntryKind<IngressGateway>(IngressGateway),
        new ConfigEntryKind<JwtProvider>(JwtProvider),
        new ConfigEntryKind<MeshConfig>(Mesh),
        new ConfigEntryKind<ProxyDefaults>(ProxyDefaults),
        new ConfigEntryKind<ServiceDefaults>(ServiceDefaults),
        new ConfigEntryKind<ServiceIntentions>(ServiceIntentions),
        new ConfigEntryKind<ServiceResolver>(ServiceResolver),
        new ConfigEntryKind<ServiceRouter>(ServiceRouter),
        new ConfigEntryKind<ServiceSplitter>(ServiceSplitter),
    ];

    /// <summary>What can be done with entries of a kind; null if they can only be read.</summary>
    public static ConfigEntryKind? FindWritable(string kind) => Array.Find(Writable, it => it.Name == kind);

    /// <summary>
    /// Why an entry of a kind cannot be written, for the kinds that <see cref="FindWritable"/> does not have. Two of them no client can
    /// write; the texts are Consul's.
    /// </summary>
    public static string WriteRefusalText(string kind) =>
        kind switch
        {
            SamenessGroup => "sameness-groups are an enterprise-only feature",
            BoundApiGateway => "Permission denied: only writeable by controller",
            _ when All.Contains(kind) => $"config entries of the kind {GoQuote.Quote(kind)} cannot be written yet",
            _ => InvalidKindText(kind),
        };

    /// <summary>What is answered for a kind that does not exist.</summary>
    public static string InvalidKindText(string kind) => $"invalid config entry kind: {kind}";
}
