using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>Asks a server whether it can do its work (<c>Praetor.Probe</c>).</summary>
[WireRecord]
public sealed partial record ProbeRequest : IServerRequest
{
    /// <summary>A request of several full packets, which a path with a wrong MTU drops.</summary>
    public static ProbeRequest Padded { get; } = new() { Padding = new string('.', 4096) };

    /// <summary>Bytes without a meaning.</summary>
    public ByteString Padding { get; init; }

    /// <inheritdoc/>
    string IServerRequest.Token => "";
}

/// <summary>What a server has found out about itself.</summary>
[WireRecord]
public sealed partial record ProbeReply
{
    /// <summary>One of the <see cref="ServerFaults"/>, or an empty string if the server works.</summary>
    public string Fault { get; init; } = "";

    /// <summary>How long the server has had a fault without interruption.</summary>
    public GoDuration FailingFor { get; init; }

    /// <summary>Bytes without a meaning, which test the path back to the caller.</summary>
    public ByteString Padding { get; init; }
}

/// <summary>Why a server cannot do its work. The names are sent on the wire and appear in logs.</summary>
public static class ServerFaults
{
    /// <summary>The probe or its reply did not arrive in time. Only a caller can find this fault.</summary>
    public const string NoResponse = "no-response";

    /// <summary>The server knows no leader.</summary>
    public const string NoLeader = "no-leader";

    /// <summary>The server receives the leader's heartbeats, but its own calls to the leader fail.</summary>
    public const string LeaderUnreachable = "leader-unreachable";

    /// <summary>The server's log lags behind the leader's log.</summary>
    public const string Behind = "behind";
}
