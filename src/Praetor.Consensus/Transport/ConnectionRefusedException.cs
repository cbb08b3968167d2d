namespace Praetor.Consensus.Transport;

/// <summary>
/// No process listens at the address, or a firewall rejects the connection. After the leader has closed its
/// connections, this tells a follower that the leader's process has exited. A timeout or a missing route does not.
/// </summary>
public sealed class ConnectionRefusedException(string message, Exception? inner = null) : IOException(message, inner);
