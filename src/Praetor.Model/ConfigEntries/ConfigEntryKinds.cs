using Praetor.Foundation;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Model.ConfigEntries;

/// <summary>The kinds of config entries.</summary>
/// <remarks>
/// A new kind also needs a case in <c>ClusterFeatures</c> and in <c>ConfigEntryPermissions</c>. It needs one in
/// <c>ChangeEvents</c> if it contains secrets, and in <c>SubscriptionRules</c> if it has a topic. See
/// docs/contribute/add-a-config-entry-kind.md.
/// </remarks>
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
    public const string FileSystemCertificate = "file-system-certificate";
    public const string JwtProvider = "jwt-provider";
    public const string SamenessGroup = "sameness-group";

    private static readonly ConfigEntryKind[] Writable =
    [
        new ConfigEntryKind<ServiceDefaults>(ServiceDefaults),
        new ConfigEntryKind<ProxyDefaults>(ProxyDefaults),
        new ConfigEntryKind<ServiceRouter>(ServiceRouter),
        new ConfigEntryKind<ServiceSplitter>(ServiceSplitter),
        new ConfigEntryKind<ServiceResolver>(ServiceResolver),
        new ConfigEntryKind<IngressGateway>(IngressGateway),
        new ConfigEntryKind<TerminatingGateway>(TerminatingGateway),
        new ConfigEntryKind<ServiceIntentions>(ServiceIntentions),
        new ConfigEntryKind<MeshConfig>(Mesh),
        new ConfigEntryKind<ExportedServices>(ExportedServices),
        new ConfigEntryKind<SamenessGroup>(SamenessGroup),
        new ConfigEntryKind<ApiGateway>(ApiGateway),
        new ConfigEntryKind<BoundApiGateway>(BoundApiGateway),
        new ConfigEntryKind<HttpRoute>(HttpRoute),
        new ConfigEntryKind<TcpRoute>(TcpRoute),
        new ConfigEntryKind<InlineCertificate>(InlineCertificate),
        new ConfigEntryKind<JwtProvider>(JwtProvider),
        new ConfigEntryKind<FileSystemCertificate>(FileSystemCertificate),
    ];

    /// <summary>
    /// The kinds that this version knows: those of Consul 1.16, and <see cref="FileSystemCertificate"/>.
    /// </summary>
    public static IReadOnlyList<string> All { get; } = Array.ConvertAll(Writable, static it => it.Name);

    /// <summary>
    /// Looks up a kind. Returns null for a kind of a newer Consul, whose config entries can only be read and deleted.
    /// </summary>
    public static ConfigEntryKind? FindWritable(string kind) => Array.Find(Writable, it => it.Name == kind);

    /// <summary>Looks up a kind, which must be one of <see cref="All"/>.</summary>
    public static ConfigEntryKind Get(string kind) =>
        Array.Find(Writable, it => it.Name == kind) ?? throw new InvariantException($"The kind {kind} has no record.");

    /// <summary>Whether only Consul Enterprise or a newer Consul version has the kind.</summary>
    public static bool IsUnsupported(string kind) =>
        kind == "control-plane-request-limit" || UnsupportedFields.HasKind(kind);

    /// <summary>Returns the error text for an unknown kind.</summary>
    public static string InvalidKindText(string kind) =>
        $"invalid config entry kind: {kind}"
        + (UnsupportedFields.HasKind(kind) ? ". This kind of newer Consul versions is unsupported in Praetor" : "");
}
