namespace Praetor.Consensus.Transport.Messages;

/// <summary>The byte before each request. The numbers are HashiCorp Raft's.</summary>
internal enum RaftRpc : byte
{
    AppendEntries = 0,
    RequestVote = 1,
    InstallSnapshot = 2,
    TimeoutNow = 3,

    /// <summary>
    /// Since version 1.7 of HashiCorp Raft. Consul 1.16 closes the connection when it gets this byte.
    /// </summary>
    RequestPreVote = 4,
}
