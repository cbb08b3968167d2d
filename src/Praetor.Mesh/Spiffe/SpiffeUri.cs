using System.Diagnostics.CodeAnalysis;
using System.Text;
using Praetor.Foundation;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;

namespace Praetor.Mesh.Spiffe;

/// <summary>
/// Reads and writes the URIs of <see cref="SpiffeId"/>. It does not use <see cref="Uri"/>, which would turn
/// <c>svc/x/../admin</c> into <c>svc/admin</c>.
/// </summary>
public static class SpiffeUri
{
    private const string Scheme = "spiffe:";

    /// <summary>
    /// The URI of an ID. Names are escaped as Go escapes a path, and a slash in a name is escaped too.
    /// </summary>
    public static string Format(SpiffeId id)
    {
        string[] partition = id.Partition == SpiffeId.Default ? [] : ["ap", id.Partition];
        string[] path = id switch
        {
            ServiceSpiffeId it => [.. partition, "ns", it.Namespace, "dc", it.Datacenter, "svc", it.Service],
            AgentSpiffeId it => [.. partition, "agent", "client", "dc", it.Datacenter, "id", it.Node],
            ServerSpiffeId it => ["agent", "server", "dc", it.Datacenter],
            MeshGatewaySpiffeId it => [.. partition, "gateway", "mesh", "dc", it.Datacenter],
            CASpiffeId => [],
            _ => throw new InvariantException($"Unknown kind of SPIFFE ID {id.GetType().Name}."),
        };
        return $"{Scheme}//{id.Host}{string.Concat(path.Select(static part => "/" + Escape(part)))}";
    }

    /// <summary>
    /// Reads a URI. Escapes are decoded after the path is split. A URI with a user, a query or a fragment is rejected.
    /// </summary>
    /// <param name="uri">The URI, which may be untrusted.</param>
    /// <param name="id">The identity. Its trust domain, datacenter, namespace and partition are not checked.</param>
    /// <param name="fault">Consul's error text if the URI is not a SPIFFE ID.</param>
    public static bool TryParse(
        string uri,
        [NotNullWhen(true)] out SpiffeId? id,
        [NotNullWhen(false)] out string? fault
    )
    {
        if (uri.Length < Scheme.Length || !NameCase.Same(uri[..Scheme.Length], Scheme))
        {
            (id, fault) = (null, "SPIFFE ID must have 'spiffe' scheme");
            return false;
        }

        id =
            uri[Scheme.Length..].Split('/') is ["", "", var host, .. var path]
            && !uri.Any(static c => c is '?' or '#' || char.IsControl(c))
            && !host.AsSpan().ContainsAny('@', '%', ' ')
            && path.All(IsSegment)
                ? ParseId(host, [.. path.Select(Uri.UnescapeDataString)])
                : null;
        fault = id is null ? $"SPIFFE ID is not in the expected format: {uri}" : null;
        return id is not null;
    }

    private static SpiffeId? ParseId(string host, string[] path) =>
        path switch
        {
            [] when host.IndexOf('.', StringComparison.Ordinal) > 0 => new CASpiffeId(host),
            ["agent", "server", "dc", var datacenter] => new ServerSpiffeId(host, datacenter),
            ["ap", var partition, .. var rest] => ParsePartitionedId(host, rest) is { } id
                ? id with
                {
                    Partition = partition,
                }
                : null,
            _ => ParsePartitionedId(host, path),
        };

    private static SpiffeId? ParsePartitionedId(string host, string[] path) =>
        path switch
        {
            ["ns", var space, "dc", var datacenter, "svc", var name] => new ServiceSpiffeId(host, datacenter, name)
            {
                Namespace = space,
            },
            ["agent", "client", "dc", var datacenter, "id", var node] => new AgentSpiffeId(host, datacenter, node),
            ["gateway", "mesh", "dc", var datacenter] => new MeshGatewaySpiffeId(host, datacenter),
            _ => null,
        };

    private static bool IsSegment(string part) =>
        part.Length > 0
        && part.Split('%')
            .Skip(1)
            .All(static rest =>
                rest is [var high, var low, ..] && char.IsAsciiHexDigit(high) && char.IsAsciiHexDigit(low)
            );

    private static string Escape(string part) => UrlText.Escape(Encoding.UTF8.GetBytes(part), "$&+,:;=@");
}
