using System.Globalization;
using Praetor.Foundation.Text;
using Praetor.Gossip.Serf;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.State;

namespace Praetor.Server.Catalog;

/// <summary>
/// What the catalog should hold for a member of the LAN pool: its node, the <c>serfHealth</c> check, and for a server
/// the <c>consul</c> service by which clients find servers. Pure: each method returns the request to write, or null if
/// the catalog already holds it.
/// </summary>
internal static class MemberRegistration
{
    public const string SerfHealth = "serfHealth";
    public const string ServiceName = "consul";

    private const string FailedOutput = "Agent not live or unreachable";

    /// <summary>Whether a member belongs in the catalog: it is an agent of this datacenter.</summary>
    public static bool IsAgentInDatacenter(SerfMember member, string datacenter) =>
        member.Tags.GetValueOrDefault("role") is MemberRoles.Server or MemberRoles.Client
        && member.Tags.GetValueOrDefault("dc") == datacenter;

    /// <summary>
    /// A node with the member's name or ID that was registered through the API, and not by that member's agent; null if
    /// there is none.
    /// </summary>
    /// <param name="snapshot">The catalog.</param>
    /// <param name="name">The member's name.</param>
    /// <param name="member">The member; null if gossip no longer knows it.</param>
    public static Node? ExternalNode(StateView snapshot, string name, SerfMember? member)
    {
        var id = member?.Tags.GetValueOrDefault("id") ?? "";
        Node?[] concerned =
        [
            snapshot.FindNodeByName(name, peer: ""),
            snapshot.FindNode(new Node { Name = name, ID = id }),
        ];
        return concerned.FirstOrDefault(node =>
            node is not null
            && !(id.Length > 0 && NameCase.Same(node.ID, id) && NameCase.Same(node.Name, name))
            && FindSerfHealth(snapshot, node.Name) is null
        );
    }

    /// <summary>The registration of a member that is alive.</summary>
    public static RegisterRequest? Alive(StateView snapshot, SerfMember member, string datacenter)
    {
        var wanted = Registration(member, datacenter, HealthStatus.Passing, "Agent alive and reachable");
        var node = snapshot.FindNodeByName(member.Name, peer: "");
        if (node is not null && ((wanted.ID.Length > 0 && node.ID != wanted.ID) || node.Address != wanted.Address))
        {
            return wanted with { SkipNodeUpdate = false };
        }

        var isThere =
            node is not null
            && HasService(snapshot, node, wanted.Service)
            && FindSerfHealth(snapshot, member.Name) == HealthStatus.Passing;
        // The agent writes its node's metadata and tagged addresses itself, possibly concurrently. They are kept unless
        // the node's ID or address has changed. A missing node is still created.
        return isThere ? null : wanted with { SkipNodeUpdate = true };
    }

    /// <summary>
    /// Returns the request that marks a replaced node as critical. An agent that restarts with an empty data directory
    /// has its old name and a new ID. Names are unique in gossip, so the old agent is gone. The state store lets a new
    /// node take the name of a critical node. Returns null if the IDs match or the old node is not healthy.
    /// </summary>
    public static RegisterRequest? Replaced(StateView snapshot, SerfMember member, string datacenter) =>
        FindPredecessor(snapshot, member) is { } node
        && FindSerfHealth(snapshot, node.Name) is not (null or HealthStatus.Critical)
            ? Critical(member, datacenter) with
            {
                ID = node.ID,
            }
            : null;

    /// <summary>Returns the node that has the member's name but another ID, or null.</summary>
    public static Node? FindPredecessor(StateView snapshot, SerfMember member) =>
        member.Tags.GetValueOrDefault("id", "") is { Length: > 0 } id
        && snapshot.FindNodeByName(member.Name, peer: "") is { ID.Length: > 0 } node
        && !NameCase.Same(node.ID, id)
            ? node
            : null;

    /// <summary>
    /// Returns the request that marks a failed member as critical. Returns null if the node is missing, has another ID,
    /// or is already critical.
    /// </summary>
    public static RegisterRequest? Failed(StateView snapshot, SerfMember member, string datacenter)
    {
        var id = member.Tags.GetValueOrDefault("id", "");
        if (
            snapshot.FindNodeByName(member.Name, peer: "") is not { } node
            || (id.Length > 0 && node.ID.Length > 0 && node.ID != id)
            || FindSerfHealth(snapshot, member.Name) == HealthStatus.Critical
        )
        {
            return null;
        }

        return Critical(member, datacenter);
    }

    /// <summary>Marks a node that gossip does not know as critical. Returns null if it is missing or already critical.</summary>
    public static RegisterRequest? Lost(StateView snapshot, string name, string datacenter) =>
        snapshot.FindNodeByName(name, peer: "") is { } node && FindSerfHealth(snapshot, name) != HealthStatus.Critical
            ? new RegisterRequest
            {
                Datacenter = datacenter,
                ID = node.ID,
                Node = node.Name,
                Address = node.Address,
                SkipNodeUpdate = true,
                Check = CreateCheck(node.Name, HealthStatus.Critical, FailedOutput),
            }
            : null;

    /// <summary>Removes the node of a member that left or was reaped.</summary>
    public static DeregisterRequest? Gone(StateView snapshot, string member, string datacenter) =>
        snapshot.FindNodeByName(member, peer: "") is null
            ? null
            : new DeregisterRequest { Datacenter = datacenter, Node = member };

    private static RegisterRequest Critical(SerfMember member, string datacenter) =>
        Registration(member, datacenter, HealthStatus.Critical, FailedOutput) with
        {
            Service = null,
            SkipNodeUpdate = true,
        };

    private static RegisterRequest Registration(SerfMember member, string datacenter, string status, string output)
    {
        var version = MemberVersion.ReadText(member.Tags);
        return new RegisterRequest
        {
            Datacenter = datacenter,
            ID = member.Tags.GetValueOrDefault("id", ""),
            Node = member.Name,
            Address = member.Address.ToString(),
            NodeMeta =
                version.Length > 0
                    ? new SortedList<string, string>(StringComparer.Ordinal) { ["consul-version"] = version }
                    : null,
            Service = member.Tags.GetValueOrDefault("role") == MemberRoles.Server ? Service(member, version) : null,
            Check = CreateCheck(member.Name, status, output),
        };
    }

    private static HealthCheck CreateCheck(string node, string status, string output) =>
        new()
        {
            Node = node,
            CheckID = SerfHealth,
            Name = "Serf Health Status",
            Status = status,
            Output = output,
        };

    private static NodeService Service(SerfMember member, string version)
    {
        var meta = new SortedList<string, string>(StringComparer.Ordinal)
        {
            ["non_voter"] = member.Tags.ContainsKey("nonvoter") ? "true" : "false",
            ["read_replica"] = member.Tags.ContainsKey("read_replica") ? "true" : "false",
            ["raft_version"] = member.Tags.GetValueOrDefault("raft_vsn", "0"),
            ["serf_protocol_current"] = Number(member.Versions.Current),
            ["serf_protocol_min"] = Number(member.Versions.Min),
            ["serf_protocol_max"] = Number(member.Versions.Max),
            ["version"] = version,
        };
        foreach (var port in new[] { "grpc_port", "grpc_tls_port" })
        {
            if (member.Tags.TryGetValue(port, out var number))
            {
                meta[port] = number;
            }
        }

        return new NodeService
        {
            ID = ServiceName,
            Service = ServiceName,
            Port = int.TryParse(member.Tags.GetValueOrDefault("port"), CultureInfo.InvariantCulture, out var rpc)
                ? rpc
                : 0,
            Weights = new Weights { Passing = 1, Warning = 1 },
            Meta = meta,
        };
    }

    private static bool HasService(StateView snapshot, Node node, NodeService? wanted) =>
        wanted is null || (snapshot.ServiceOn(node, wanted.ID) is { } instance && instance.SameContent(wanted));

    private static string? FindSerfHealth(StateView snapshot, string node) =>
        snapshot.FindCheck(node, SerfHealth, peer: "") is { CheckID: SerfHealth } check ? check.Status : null;

    private static string Number(byte value) => value.ToString(CultureInfo.InvariantCulture);
}
