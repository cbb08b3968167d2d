namespace Praetor.Consensus.Transport;

/// <summary>
/// Opens connections to other Raft servers. Implemented by the executable, which knows ports and TLS.
/// </summary>
public interface IRaftDialer
{
    /// <summary>
    /// Opens a connection on which the first Raft message can be written at once: the type byte that the server port
    /// expects was sent, and a TLS handshake is done. The caller owns the stream. Reads and writes may run at the same
    /// time.
    /// </summary>
    /// <param name="address">Host and port, from the Raft configuration.</param>
    /// <param name="cancellationToken">Ends the attempt.</param>
    /// <exception cref="ConnectionRefusedException">No process listens at the address.</exception>
    /// <exception cref="IOException">The server cannot be reached, or closed the connection.</exception>
    ValueTask<Stream> DialAsync(string address, CancellationToken cancellationToken);
}
