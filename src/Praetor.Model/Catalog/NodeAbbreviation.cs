using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Summaries;

namespace Praetor.Model.Catalog;

/// <summary>The short form of a node and its checks, for lists whose instances would repeat too much of them. It keeps address and health. Pure.</summary>
public static class NodeAbbreviation
{
    private const string Mark = "_node_abbreviated";
    private const string Maintenance = "_node_maintenance";
    private const string Explanation = "Too long to repeat for each instance: read the node itself";

    // An agent's node with some 20 usual pairs of metadata.
    private const int NodeBytesMax = 4 * 1024;

    // The longest host name (RFC 1035 section 2.3.4).
    private const int TextBytesMax = 255;

    private static readonly WireMap<string> MarkedMeta = WireMap.From<string>([new(Mark, Explanation)]);

    /// <summary>Whether a filter would miss metadata or checks of the instance's node.</summary>
    public static bool IsIn(CheckServiceNode instance) => instance.Checks is [{ CheckID: Mark }, ..];

    /// <summary>A long node keeps only what DNS and proxies call it by.</summary>
    public static Node Of(Node node) =>
        node.HeapBytes() <= NodeBytesMax
            ? node
            : node with
            {
                Datacenter = IsShort(node.Datacenter) ? node.Datacenter : "",
                Partition = IsShort(node.Partition) ? node.Partition : "",
                Locality = node.Locality is { } it && IsShort(it.Region) && IsShort(it.Zone) ? it : null,
                TaggedAddresses = WireMap.From(node.TaggedAddresses?.Where(IsUsedAddress) ?? []),
                Meta = MarkedMeta,
            };

    /// <summary>A passing check that marks the abbreviation, one for each way in which the node fails, and the instance's own checks.</summary>
    public static IReadOnlyList<HealthCheck> Of(Node node, IReadOnlyList<HealthCheck>? checks) =>
        [
            .. JoinedChecks
                .Decisive(checks)
                .Where(static it => it.ServiceID.Length == 0)
                .Select(KindOf)
                .Prepend((Id: Mark, Status: HealthStatus.Passing))
                .Distinct()
                .Select(it => new HealthCheck
                {
                    Node = node.Name,
                    PeerName = node.PeerName,
                    CheckID = it.Id,
                    Name = it.Id,
                    Status = it.Status,
                    Output = Explanation,
                }),
            .. JoinedChecks.Decisive(checks).Where(static it => it.ServiceID.Length > 0),
        ];

    private static bool IsShort(string text) => Encoding.UTF8.GetByteCount(text) <= TextBytesMax;

    private static bool IsUsedAddress(KeyValuePair<string, string> tagged) =>
        tagged.Key is "lan" or "lan_ipv4" or "lan_ipv6" or "wan" or "wan_ipv4" or "wan_ipv6" && IsShort(tagged.Value);

    private static (string Id, string Status) KindOf(HealthCheck check) =>
        check.Status switch
        {
            HealthStatus.Passing => (Mark, check.Status),
            HealthStatus.Critical when check.CheckID is Damage.SerfHealth or Maintenance => (
                check.CheckID,
                check.Status
            ),
            HealthStatus.Warning or HealthStatus.Critical or HealthStatus.Maintenance => (
                $"{Mark}:{check.Status}",
                check.Status
            ),
            _ => ($"{Mark}:unknown", "unknown"),
        };
}
