using Praetor.Model.PeerStreams;
using Praetor.Model.Subscriptions;

namespace Praetor.ServerCalls;

/// <summary>
/// One side of the stream between two peers. Messages arrive in order and once. It allows one reader and one writer at
/// a time. Cancelling a call may break the stream.
/// </summary>
public interface IPeerCall
{
    /// <summary>The next message, or <see cref="PeerStreamEnd"/>, after which nothing may be read.</summary>
    ValueTask<PeerMessage> ReadAsync(CancellationToken cancellationToken);

    /// <summary>Sends a message, and waits while the other side does not read.</summary>
    /// <returns>
    /// Null if the message was sent. Otherwise <see cref="PeerLimits.TooLong"/>, or the reason why the stream is
    /// closed.
    /// </returns>
    ValueTask<CallStatus?> SendAsync(PeerMessage message, CancellationToken cancellationToken);
}

/// <summary>The dialer's side. Disposing it closes the connection at once.</summary>
public interface IDialedCall : IPeerCall, IDisposable
{
    /// <summary>Tells the acceptor that no more messages follow. The stream can still be read.</summary>
    ValueTask CompleteAsync();
}

/// <summary>The server that accepts the streams of dialers.</summary>
public interface IPeerAcceptor
{
    /// <summary>Serves a stream from its first message until it closes. The dialer is not authenticated yet.</summary>
    /// <returns>The status with which the call ends.</returns>
    Task<CallStatus> ServeAsync(IPeerCall stream, CancellationToken cancellationToken);
}
