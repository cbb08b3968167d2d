using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Machines;

/// <summary>
/// The methods of <c>join TOKEN</c>, which a caller without a certificate may use. Consul does not have them.
/// </summary>
public static class MachineMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Returns the CA certificates that sign the servers' certificates. They are public.</summary>
    public static readonly RpcMethod<MachineRequest, MachineCACertificates> CACertificates = Family.Add<
        MachineRequest,
        MachineCACertificates
    >("Machine.Authorities", MethodTraits.Read);

    /// <summary>Gives the bearer of a join token the secrets and settings of a new agent.</summary>
    public static readonly RpcMethod<MachineRequest, Admission> Join = Family.Add<MachineRequest, Admission>(
        "Machine.Join",
        MethodTraits.Write
    );

    /// <summary>
    /// Gives a node that has joined before its current gossip keys, and a new agent token if it needs one.
    /// </summary>
    public static readonly RpcMethod<MachineRequest, Admission> Repair = Family.Add<MachineRequest, Admission>(
        "Machine.Repair",
        MethodTraits.Write
    );

    /// <summary>Gives the current gossip keys to a machine that has joined. The token is its agent token.</summary>
    public static readonly RpcMethod<MachineRequest, MachineGossipKeys> GossipKeys = Family.Add<
        MachineRequest,
        MachineGossipKeys
    >("Machine.GossipKeys", MethodTraits.Read);

    /// <summary>Makes the leader open a connection to a node that has just joined, to test the network.</summary>
    public static readonly RpcMethod<DialBackRequest, EmptyReply> DialBack = Family.Add<DialBackRequest, EmptyReply>(
        "Machine.DialBack",
        MethodTraits.Read
    );

    /// <summary>Whether the method belongs to this class.</summary>
    public static bool Has(RpcMethod method) => Family.Methods.Contains(method);
}

/// <summary>
/// The name and role that a new machine requests. The token is the secret of a <see cref="JoinToken"/>. The request is
/// empty for <c>Machine.Authorities</c>.
/// </summary>
[WireRecord]
public sealed partial record MachineRequest : WriteRequest
{
    public string Node { get; init; } = "";

    public bool IsServer { get; init; }

    /// <summary>
    /// A random secret that is the same in all attempts of one command. With it, a request that is repeated after its
    /// reply was lost gets the same ACL token again. It may be empty.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public string Nonce { get; init; } = "";

    /// <summary>
    /// For the log. Each server that receives the request appends the sender's IP address after a comma.
    /// </summary>
    public string Source { get; init; } = "";

    /// <summary>Only <c>Machine.Repair</c> reads this field.</summary>
    [WireField(OmitEmpty = true)]
    public RepairedNode? Repair { get; init; }
}

/// <summary>What a node that runs <c>join -repair</c> has kept from its earlier join.</summary>
[WireRecord]
public sealed partial record RepairedNode
{
    /// <summary>The secret from the earlier join. It may be revoked, unknown, or valid for another node name.</summary>
    public string AgentToken { get; init; } = "";

    /// <summary>Empty if the agent has never started.</summary>
    public string NodeId { get; init; } = "";

    /// <summary>A server's Raft cluster ID. Empty for a client agent, and for a server that has no ID yet.</summary>
    public string RaftClusterId { get; init; } = "";

    /// <summary>The IP address that the agent advertises.</summary>
    public string Address { get; init; } = "";

    /// <summary>
    /// Whether the agent is still running. The leader then only checks the request. If the node needs a new agent token,
    /// the reply is empty.
    /// </summary>
    public bool IsDryRun { get; init; }

    /// <summary>The secret that a <c>-new-token</c> has chosen, until the node has installed it. Otherwise empty.</summary>
    [WireField(OmitEmpty = true)]
    public string NextAgentToken { get; init; } = "";

    /// <summary>Whether the leader replaces the agent token by <see cref="NextAgentToken"/>, even if the agent runs.</summary>
    [WireField(OmitEmpty = true)]
    public bool ReplacesToken { get; init; }
}

/// <summary>The reply of the RPC method <c>Machine.Authorities</c>.</summary>
[WireRecord]
public sealed partial record MachineCACertificates
{
    public string Pem { get; init; } = "";
}

/// <summary>The reply of the RPC method <c>Machine.GossipKeys</c>.</summary>
[WireRecord]
public sealed partial record MachineGossipKeys
{
    /// <summary>The keys in base64, with the primary key first.</summary>
    public IReadOnlyList<string>? Keys { get; init; }
}

/// <summary>The secrets and settings of a new agent.</summary>
[WireRecord]
public sealed partial record Admission
{
    public string Datacenter { get; init; } = "";

    public string Domain { get; init; } = "";

    public string GossipKey { get; init; } = "";

    /// <summary>All gossip keys, with the primary key first. Only <c>Machine.Repair</c> returns them.</summary>
    [WireField(OmitEmpty = true)]
    public IReadOnlyList<string>? GossipKeys { get; init; }

    /// <summary>The gossip addresses of the servers.</summary>
    public IReadOnlyList<string>? Servers { get; init; }

    /// <summary>The secret of a token with only the identity of the node.</summary>
    public string AgentToken { get; init; } = "";

    /// <summary>Confirms <see cref="RepairedNode.ReplacesToken"/>, which a leader of Praetor 1.0 ignores.</summary>
    [WireField(OmitEmpty = true)]
    public bool HasNewToken { get; init; }

    /// <summary>
    /// The private key of the servers' CA in PEM format, or an empty string for a client. The field keeps its wire
    /// name, <c>AuthorityKey</c>.
    /// </summary>
    public string AuthorityKey { get; init; } = "";
}
