namespace Praetor.Consensus.Transport;

/// <summary>
/// A reply came from the wrong server, and must be ignored. Any agent can claim an address in gossip, and one server
/// that is reached under several IDs would create a false majority.
/// </summary>
internal sealed class WrongServerException(string responder)
    : IOException($"the server at that address has the ID {responder}");
