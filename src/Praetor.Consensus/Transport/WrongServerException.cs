namespace Praetor.Consensus.Transport;

/// <summary>
/// A message came from the wrong server or cluster, so its connection is closed. Any agent can claim an address in
/// gossip, and one server that is reached under several IDs would create a false majority.
/// </summary>
internal sealed class WrongServerException(string reason) : IOException(reason);
