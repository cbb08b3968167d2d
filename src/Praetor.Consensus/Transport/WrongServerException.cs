namespace Praetor.Consensus.Transport;

/// <summary>
/// Another server than the one that was asked has answered. Its reply must not count: addresses come from gossip, where
/// any agent can claim one, and a server that is reached under several IDs would make a majority that does not exist.
/// </summary>
internal sealed class WrongServerException(string responder)
    : IOException($"the server at that address has the ID {responder}");
