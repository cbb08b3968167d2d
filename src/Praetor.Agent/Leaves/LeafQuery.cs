using System.Net;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;

namespace Praetor.Agent.Leaves;

/// <summary>A request to the agent for a leaf certificate.</summary>
public sealed record LeafQuery
{
    /// <summary>The name of the service, which need not be registered.</summary>
    public required string Service { get; init; }

    /// <summary>The kind of identity. Unless it is a service, <see cref="Service"/> only names it in the log.</summary>
    public LeafKind Kind { get; init; }

    /// <summary>
    /// DNS names in addition to the SPIFFE ID, for example for an ingress gateway. Ports are removed. Each set of names
    /// gets its own certificate.
    /// </summary>
    public IReadOnlyList<string> DnsNames { get; init; } = [];

    /// <summary>IP addresses in addition to the SPIFFE ID.</summary>
    public IReadOnlyList<IPAddress> Addresses { get; init; } = [];

    /// <summary>The caller's token, which needs <c>service:write</c>.</summary>
    public required string Token { get; init; }

    /// <summary>The index of the client's certificate, to block until the next one. 0 does not block.</summary>
    public ulong Index { get; init; }

    /// <summary>How long to wait for the next certificate. Zero means the maximum of ten minutes.</summary>
    public GoDuration Wait { get; init; }

    /// <summary>The requested names other than the SPIFFE ID, in order and without duplicates.</summary>
    internal SubjectNames Names =>
        new()
        {
            Dns = [.. DnsNames.Select(WithoutPort).Distinct(StringComparer.Ordinal)],
            Addresses = [.. Addresses.Select(static it => it.ToString()).Distinct(StringComparer.Ordinal)],
        };

    /// <summary>Equal for queries that share a certificate.</summary>
    internal LeafKey Key => new(Service, Kind, string.Join('\n', DnsNames), string.Join('\n', Addresses));

    private static string WithoutPort(string name) => name.Split(':') is [var host, _] ? host : name;
}

/// <summary>The identities for which an agent caches leaf certificates.</summary>
public enum LeafKind
{
    /// <summary>A service; the token needs <c>service:write</c> on it.</summary>
    Service,

    /// <summary>The servers of this datacenter; the token needs <c>acl:write</c>.</summary>
    Server,

    /// <summary>The mesh gateways of this datacenter; the token needs <c>mesh:write</c>.</summary>
    MeshGateway,
}

/// <summary>Identifies a leaf certificate in the agent's cache.</summary>
internal readonly record struct LeafKey(string Service, LeafKind Kind, string DnsNames, string Addresses);
