using Praetor.Model.Diagnosis;
using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>The methods by which any server reports on itself and its Raft peers: <c>Status.*</c>.</summary>
public static class StatusMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Checks that the server responds.</summary>
    public static readonly RpcMethod<EmptyRequest, EmptyReply> Ping = Family.Add<EmptyRequest, EmptyReply>(
        "Status.Ping",
        MethodTraits.Probe
    );

    /// <summary>Returns the leader's address, or an empty string.</summary>
    public static readonly RpcMethod<DCSpecificRequest, string> Leader = Family.Add<DCSpecificRequest, string>(
        "Status.Leader",
        MethodTraits.Probe,
        WireCodecs.Text
    );

    /// <summary>
    /// Returns whether the server can do its work. Like <see cref="Leader"/>, it needs no token. Consul lacks this
    /// method.
    /// </summary>
    public static readonly RpcMethod<ProbeRequest, ProbeReply> Probe = Family.Add<ProbeRequest, ProbeReply>(
        "Praetor.Probe",
        MethodTraits.Probe
    );

    /// <summary>Returns the addresses of the Raft peers.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IReadOnlyList<string>?> Peers = Family.Add<
        DCSpecificRequest,
        IReadOnlyList<string>?
    >("Status.Peers", MethodTraits.Probe, WireCodecs.List(WireCodecs.Text));

    /// <summary>Returns the server's progress in replicating the Raft log.</summary>
    public static readonly RpcMethod<EmptyRequest, RaftStatsReply> RaftStats = Family.Add<EmptyRequest, RaftStatsReply>(
        "Status.RaftStats",
        MethodTraits.Probe
    );

    /// <summary>Reports the server's disk, certificates, settings and connectivity. Consul lacks this method.</summary>
    public static readonly RpcMethod<AgentReportRequest, AgentReport> AgentReport = Family.Add<
        AgentReportRequest,
        AgentReport
    >("Praetor.AgentReport", MethodTraits.VitalRead);

    /// <summary>Returns the leader's load samples for the last hour. Consul lacks this method.</summary>
    public static readonly RpcMethod<DCSpecificRequest, AgentLoad> Load = Family.Add<DCSpecificRequest, AgentLoad>(
        "Praetor.Load",
        MethodTraits.Read
    );

    /// <summary>Returns the busiest clients of one server. Consul lacks this method.</summary>
    public static readonly RpcMethod<DCSpecificRequest, AgentClients> Clients = Family.Add<
        DCSpecificRequest,
        AgentClients
    >("Praetor.BusyClients", MethodTraits.Read);

    /// <summary>Who has read a key or a service at one server. Consul lacks this method.</summary>
    public static readonly RpcMethod<ReaderRequest, ReaderList> Readers = Family.Add<ReaderRequest, ReaderList>(
        "Praetor.Readers",
        MethodTraits.Read
    );

    /// <summary>
    /// Returns the IDs of the Raft peers that one server knows. Like <see cref="Peers"/>, it needs no token.
    /// </summary>
    public static readonly RpcMethod<DCSpecificRequest, IReadOnlyList<string>?> RaftServerIds = Family.Add<
        DCSpecificRequest,
        IReadOnlyList<string>?
    >("Praetor.RaftServerIDs", MethodTraits.Read, WireCodecs.List(WireCodecs.Text));

    /// <summary>
    /// Returns the index that a follower must have applied to serve a consistent read. It fails at once on a server
    /// that is not the leader. Like <see cref="RaftStats"/>, it needs no token. Consul lacks this method.
    /// </summary>
    public static readonly RpcMethod<DCSpecificRequest, ulong> ReadIndex = Family.Add<DCSpecificRequest, ulong>(
        "Praetor.ReadIndex",
        MethodTraits.VitalRead,
        WireCodecs.Number
    );
}
