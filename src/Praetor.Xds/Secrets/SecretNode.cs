using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Mesh;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Secrets;

/// <summary>
/// Renders one xDS secret. Listeners and clusters list only the keys of their secrets, so a secret is encoded once, and stays
/// current even while a cluster keeps its last value.
/// </summary>
/// <param name="Name">
/// Stays the same when the content changes. It starts with a word for the secret's purpose, so that names which users choose
/// cannot collide. Envoy closes a port if one name is used for both a certificate and root certificates.
/// </param>
internal abstract record SecretNode(string Name) : Derived<XdsResource>
{
    public override string Subject => $"the secret {GoQuote.Quote(Name)}";

    /// <summary>A high limit, because a node that is too large keeps its last value, which may trust a removed peer.</summary>
    public override long BytesMax => ProxyBytesMax;

    protected override XdsResource? Render(RenderContext context) =>
        ReadContent(context) is { } content
            ? XdsResource.Create(ResourceType.Secret, Name, content.ToSecret(Name), context.Budget)
            : null;

    /// <summary>Returns null while an input is missing. The proxy then keeps the secret that it has.</summary>
    protected abstract SecretContent? ReadContent(RenderContext context);
}

/// <summary>A leaf certificate from the mesh's CA, with its key.</summary>
internal sealed record LeafSecret : SecretNode
{
    private LeafSecret(string name, NodeKey<IssuedCert> query)
        : base(name) => Query = query;

    public static LeafSecret ForMeshGateway { get; } = new("mesh-gateway-leaf", new MeshGatewayLeafQuery());

    public NodeKey<IssuedCert> Query { get; }

    public static LeafSecret ForService(string service) => new($"leaf:{service}", new ServiceLeafQuery(service));

    /// <summary>The certificate that an ingress gateway presents to its clients. Its host names are not in the name.</summary>
    public static LeafSecret ForIngress(ServiceLeafQuery query) => new("ingress-leaf", query);

    public static SecretContent ToContent(IssuedCert leaf) =>
        SecretContent.FromCertificate((leaf.CertPEM, leaf.PrivateKeyPEM));

    protected override SecretContent? ReadContent(RenderContext context) =>
        context.Read(Query) is { } leaf ? ToContent(leaf) : null;
}

/// <summary>The root certificates of this cluster.</summary>
internal sealed record RootsSecret() : SecretNode("roots")
{
    public override bool IsCommon => true;

    protected override SecretContent? ReadContent(RenderContext context) =>
        context.Read(new RootsQuery()) is { } roots ? SecretContent.FromRoots(roots.Pem) : null;
}

/// <summary>The root certificates that verify the services of one peer.</summary>
internal sealed record PeerRootsSecret(string Peer) : SecretNode($"peer-roots:{Peer}")
{
    public override bool IsCommon => true;

    protected override SecretContent? ReadContent(RenderContext context) =>
        ImportedService.ReadBundle(context, Peer) is { } bundle ? SecretContent.FromRoots(bundle.Pem) : null;
}

/// <summary>The root certificates that verify the clients of one service.</summary>
/// <param name="Service">The service. A gateway has one such secret for each of its services.</param>
/// <param name="Peers">The peers for which the listener's intentions were rendered.</param>
internal sealed record InboundRootsSecret(string Service, TrustedPeers Peers) : SecretNode($"inbound-roots:{Service}")
{
    protected override XdsResource? Render(RenderContext context)
    {
        if (base.Render(context) is not { } secret || context.Read(new RootsQuery()) is not { } roots)
        {
            return null;
        }

        return secret.WithVersion(SecretVersion.Create(secret.Version, Peers).ToString()) with
        {
            Trust = new(roots, Peers),
        };
    }

    protected override SecretContent? ReadContent(RenderContext context) =>
        context.Read(new RootsQuery()) is { } roots ? SecretContent.FromRoots(roots, Peers) : null;
}

/// <summary>The certificate of an <c>inline-certificate</c> config entry.</summary>
internal sealed record InlineCertificateSecret(string Entry) : SecretNode($"inline-certificate:{Entry}")
{
    public static SecretContent ToContent(InlineCertificate entry) =>
        SecretContent.FromCertificate((entry.Certificate, entry.PrivateKey));

    protected override SecretContent? ReadContent(RenderContext context) =>
        EntriesQuery.One<InlineCertificate>(context, ConfigEntryKinds.InlineCertificate, Entry) is { } entry
            ? ToContent(entry)
            : null;
}

/// <summary>The paths of a <c>file-system-certificate</c> config entry.</summary>
internal sealed record FileCertificateSecret(string Entry) : SecretNode($"file-system-certificate:{Entry}")
{
    public static SecretContent ToContent(FileSystemCertificate entry) =>
        SecretContent.FromFiles((entry.Certificate, entry.PrivateKey));

    protected override SecretContent? ReadContent(RenderContext context) =>
        EntriesQuery.One<FileSystemCertificate>(context, ConfigEntryKinds.FileSystemCertificate, Entry) is { } entry
            ? ToContent(entry)
            : null;
}
