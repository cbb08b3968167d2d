using System.Net;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;

namespace Praetor.Agent.Leaves;

/// <summary>Asks the agent for the leaf of a service.</summary>
public sealed record LeafQuery
{
    /// <summary>The name of the service, which need not be registered.</summary>
    public required string Service { get; init; }

    /// <summary>
    /// Whose leaf it is. For another kind than a service, <see cref="Service"/> only names it in the log.
    /// </summary>
    public LeafKind Kind { get; init; }

    /// <summary>
    /// DNS names beside the SPIFFE ID, as an ingress gateway needs them. A port is cut off. Each set of names has its
    /// own leaf.
    /// </summary>
    public IReadOnlyList<string> DnsNames { get; init; } = [];

    /// <summary>IP addresses beside the SPIFFE ID.</summary>
    public IReadOnlyList<IPAddress> Addresses { get; init; } = [];

    /// <summary>The caller's token, which needs <c>service:write</c>.</summary>
    public required string Token { get; init; }

    /// <summary>The index of the leaf that the caller has, to wait for the next one; 0 for an answer at once.</summary>
    public ulong Index { get; init; }

    /// <summary>How long to wait for the next leaf; zero for the longest time.</summary>
    public GoDuration Wait { get; init; }

    /// <summary>The names of the request but its SPIFFE ID, in their order and without repetitions.</summary>
    internal SubjectNames Names =>
        new()
        {
            Dns = [.. DnsNames.Select(WithoutPort).Distinct(StringComparer.Ordinal)],
            Addresses = [.. Addresses.Select(static it => it.ToString()).Distinct(StringComparer.Ordinal)],
        };

    /// <summary>Equal for queries that share a leaf.</summary>
    internal LeafKey Key => new(Service, Kind, string.Join('\n', DnsNames), string.Join('\n', Addresses));

    private static string WithoutPort(string name) => name.Split(':') is [var host, _] ? host : name;
}

/// <summary>The identities for which an agent keeps leaves.</summary>
public enum LeafKind
{
    /// <summary>A service; the token needs <c>service:write</c> on it.</summary>
    Service,

    /// <summary>The servers of this datacenter; the token needs <c>acl:write</c>.</summary>
    Server,

    /// <summary>The mesh gateways of this datacenter; the token needs <c>mesh:write</c>.</summary>
    MeshGateway,
}

/// <summary>Names a leaf in the agent's cache.</summary>
internal readonly record struct LeafKey(string Service, LeafKind Kind, string DnsNames, string Addresses);
