using Praetor.Model.Diagnosis;
using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>What any server says of itself and its Raft group: <c>Status.*</c>.</summary>
public static class StatusMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Whether the server is there.</summary>
    public static readonly RpcMethod<EmptyRequest, EmptyReply> Ping = Family.Add<EmptyRequest, EmptyReply>(
        "Status.Ping",
        MethodTraits.Probe
    );

    /// <summary>The leader's address, or nothing.</summary>
    public static readonly RpcMethod<DCSpecificRequest, string> Leader = Family.Add<DCSpecificRequest, string>(
        "Status.Leader",
        MethodTraits.Probe,
        WireCodecs.Text
    );

    /// <summary>The addresses of all servers that vote or follow.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IReadOnlyList<string>?> Peers = Family.Add<
        DCSpecificRequest,
        IReadOnlyList<string>?
    >("Status.Peers", MethodTraits.Probe, WireCodecs.List(WireCodecs.Text));

    /// <summary>How far the server has come with the log.</summary>
    public static readonly RpcMethod<EmptyRequest, RaftStatsReply> RaftStats = Family.Add<EmptyRequest, RaftStatsReply>(
        "Status.RaftStats",
        MethodTraits.Probe
    );

    /// <summary>The server's disk, certificates, settings and reach. Praetor's own.</summary>
    public static readonly RpcMethod<AgentReportRequest, AgentReport> AgentReport = Family.Add<
        AgentReportRequest,
        AgentReport
    >("Praetor.AgentReport", MethodTraits.VitalRead);

    /// <summary>The leader's last hour. Praetor's own.</summary>
    public static readonly RpcMethod<DCSpecificRequest, AgentLoad> Load = Family.Add<DCSpecificRequest, AgentLoad>(
        "Praetor.Load",
        MethodTraits.Read
    );

    /// <summary>Who has read a key or a service at one server. Praetor's own.</summary>
    public static readonly RpcMethod<ReaderRequest, ReaderList> Readers = Family.Add<ReaderRequest, ReaderList>(
        "Praetor.Readers",
        MethodTraits.Read
    );

    /// <summary>The IDs of the Raft group that one server remembers. Needs no token, as <see cref="Peers"/>.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IReadOnlyList<string>?> RaftServerIds = Family.Add<
        DCSpecificRequest,
        IReadOnlyList<string>?
    >("Praetor.RaftServerIDs", MethodTraits.Read, WireCodecs.List(WireCodecs.Text));

    /// <summary>
    /// The index that a follower must have applied to answer a consistent read; fails at once on a server that does not
    /// lead. Praetor's own. Needs no token, as <see cref="RaftStats"/>.
    /// </summary>
    public static readonly RpcMethod<DCSpecificRequest, ulong> ReadIndex = Family.Add<DCSpecificRequest, ulong>(
        "Praetor.ReadIndex",
        MethodTraits.VitalRead,
        WireCodecs.Number
    );
}
