using Praetor.Model.PeerStreams;
using Praetor.Model.Subscriptions;

namespace Praetor.Links;

/// <summary>
/// One side of the stream between two peers. Messages arrive in order and once. One reader and one writer at a time; a
/// token that is cancelled during a call may break the stream.
/// </summary>
public interface IPeerCall
{
    /// <summary>The next message, or <see cref="PeerStreamEnd"/>, after which nothing may be read.</summary>
    ValueTask<PeerMessage> ReadAsync(CancellationToken cancellationToken);

    /// <summary>Sends a message, and waits while the other side does not read.</summary>
    /// <returns>
    /// Null if it was sent; else <see cref="PeerLimits.TooLong"/>, or why the stream takes no more messages.
    /// </returns>
    ValueTask<CallStatus?> SendAsync(PeerMessage message, CancellationToken cancellationToken);
}

/// <summary>The dialer's side. Disposing it closes the connection at once.</summary>
public interface IDialedCall : IPeerCall, IDisposable
{
    /// <summary>Tells the acceptor that no more messages follow. Reading goes on.</summary>
    ValueTask CompleteAsync();
}

/// <summary>The server that takes the streams of dialers.</summary>
public interface IPeerAcceptor
{
    /// <summary>Serves a stream until it ends, from the first message on. The caller has proved nothing yet.</summary>
    /// <returns>The status with which the call ends.</returns>
    Task<CallStatus> ServeAsync(IPeerCall stream, CancellationToken cancellationToken);
}
