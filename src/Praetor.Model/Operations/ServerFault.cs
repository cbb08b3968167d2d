namespace Praetor.Model.Operations;

/// <summary>Why a server cannot do its work. The numbers are sent on the wire.</summary>
public enum ServerFault
{
    /// <summary>The server can do its work.</summary>
    None = 0,

    /// <summary>The probe or its reply did not arrive in time. Only a caller can find this fault.</summary>
    NoResponse = 1,

    /// <summary>The server knows no leader.</summary>
    NoLeader = 2,

    /// <summary>The server receives the leader's heartbeats, but its own calls to the leader fail.</summary>
    LeaderUnreachable = 3,

    /// <summary>The server's log lags behind the leader's log.</summary>
    Behind = 4,
}

/// <summary>The names of the faults in logs and findings.</summary>
public static class ServerFaultNames
{
    /// <summary>Returns a name such as <c>no-leader</c>, or the number of a fault that only a later release knows.</summary>
    public static string Format(this ServerFault fault) =>
        fault switch
        {
            ServerFault.None => "none",
            ServerFault.NoResponse => "no-response",
            ServerFault.NoLeader => "no-leader",
            ServerFault.LeaderUnreachable => "leader-unreachable",
            ServerFault.Behind => "behind",
            _ => fault.ToString(),
        };
}
