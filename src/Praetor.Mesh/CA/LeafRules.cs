using System.Globalization;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;
using Praetor.Mesh.Spiffe;
using Praetor.Model.Rpc;

namespace Praetor.Mesh.CA;

/// <summary>
/// Decides which leaf certificates the CA of one datacenter signs. Between the two steps, the caller checks the ACL
/// permissions for the requested identity.
/// </summary>
/// <param name="TrustDomain">The cluster's trust domain, in lower case.</param>
/// <param name="Datacenter">The datacenter that signs.</param>
/// <param name="Domain">
/// The DNS domain of the agents, which is part of the names in the certificates of servers.
/// </param>
public sealed record LeafRules(string TrustDomain, string Datacenter, string Domain)
{
    private const int RsaBitsMin = 2048;

    /// <summary>
    /// Returns the single SPIFFE ID in a signing request, or an error if no leaf certificate may be issued for it.
    /// </summary>
    public static RpcResult<SpiffeId> ReadIdentity(SigningRequest request)
    {
        if (request.Names.Uris is not [var uri])
        {
            var count = request.Names.Uris.Count.ToString(CultureInfo.InvariantCulture);
            return RpcError.Invalid($"CSR SAN contains an invalid number of URIs: {count}");
        }

        if (request.Names.Emails.Count > 0)
        {
            return RpcError.Invalid("CSR SAN does not allow specifying email addresses");
        }

        if (!SpiffeUri.TryParse(uri, out var id, out var fault))
        {
            return RpcError.Invalid(fault);
        }

        fault = id switch
        {
            CASpiffeId => "SPIFFE ID in CSR must be a service, mesh-gateway, or agent ID",
            { Partition: not SpiffeId.Default } or ServiceSpiffeId { Namespace: not SpiffeId.Default } =>
                "SPIFFE ID in CSR must be of the default namespace and partition",
            _ => Validate(request.Key),
        };
        return fault is null ? id : RpcError.Invalid(fault);
    }

    /// <summary>Returns an error text if the key is too weak, and otherwise null.</summary>
    public static string? Validate(SubjectKey key) =>
        key is { Type: "rsa", Bits: < RsaBitsMin } ? "an RSA key must have at least 2048 bits" : null;

    /// <summary>
    /// Validates and returns the subject names of the leaf certificate. The URI is built from the checked identity, and
    /// is not copied from the request.
    /// </summary>
    public RpcResult<SubjectNames> ValidateNames(SpiffeId id, SubjectNames requested)
    {
        var datacenter = id switch
        {
            ServiceSpiffeId it => it.Datacenter,
            AgentSpiffeId it => it.Datacenter,
            ServerSpiffeId it => it.Datacenter,
            MeshGatewaySpiffeId it => it.Datacenter,
            _ => "",
        };
        if (datacenter != Datacenter)
        {
            return RpcError.Invalid($"SPIFFE ID in CSR from a different datacenter: {datacenter}, we are {Datacenter}");
        }

        // An agent asks for its first certificate before it knows the trust domain.
        if (id is not AgentSpiffeId && !NameCase.Same(id.Host, TrustDomain))
        {
            return RpcError.Invalid($"SPIFFE ID in CSR from a different trust domain: {id.Host}, we are {TrustDomain}");
        }

        if (requested.Dns.FirstOrDefault(static name => !IsHostName(name)) is { } odd)
        {
            return RpcError.Invalid($"CSR SAN contains a DNS name that is not a valid host name: {GoQuote.Quote(odd)}");
        }

        var own = id is ServerSpiffeId ? $"server.{Datacenter}.peering.{TrustDomain}" : null;
        if (requested.Dns.FirstOrDefault(name => !NameCase.Same(name, own) && IsReserved(name)) is { } reserved)
        {
            return RpcError.Invalid(
                $"CSR SAN contains a DNS name that is reserved for servers: {GoQuote.Quote(reserved)}"
            );
        }

        return new SubjectNames
        {
            Dns = requested.Dns,
            Addresses = requested.Addresses,
            Uris = [(id with { Host = TrustDomain }).ToString()],
        };
    }

    /// <summary>
    /// Envoy compares a SPIFFE ID with the DNS names of a certificate too, in intentions and for upstreams, and writes
    /// them unquoted into <c>x-forwarded-client-cert</c>. A name with a slash or a separator could therefore be the
    /// identity of any service.
    /// </summary>
    private static bool IsHostName(string name) =>
        name.All(static it => char.IsAsciiLetterOrDigit(it) || it is '-' or '_' or '.' or '*');

    /// <summary>
    /// Whether a name or wildcard matches a name that identifies a server to agents and peers: <c>server.DC.DOMAIN</c>,
    /// <c>NODE.server.DC.DOMAIN</c> or <c>server.DC.peering.TRUST-DOMAIN</c>. Ingress gateways need
    /// <c>*.ingress.DOMAIN</c> and the wildcards of their own hosts.
    /// </summary>
    public bool IsReserved(string name) =>
        NameCase.Lower(name).TrimEnd('.').Split('.') switch
        {
            ["server", _, ..] => true,
            [var first, .. var rest]
                when (first != "*" && first.Contains('*', StringComparison.Ordinal))
                    || rest.Any(static label => label.Contains('*', StringComparison.Ordinal)) => true,
            [_, "server", _, .. var rest] when IsDomain(rest) => true,
            ["*", _, "peering", .. var rest] when string.Join('.', rest) == TrustDomain => true,
            ["*", var datacenter, .. var rest] => IsDomain(rest)
                && (datacenter != "ingress" || NameCase.Same(datacenter, Datacenter)),
            _ => false,
        };

    private bool IsDomain(string[] labels) => NameCase.Same(string.Join('.', labels), Domain.Trim('.'));
}
