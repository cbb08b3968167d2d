using System.Threading.Channels;
using Praetor.Model.PeerStreams;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;

namespace Praetor.TestKit.Peers;

/// <summary>
/// One end of the stream between two peers, in memory. A sender waits while the other end has <see cref="Window"/>
/// unread messages.
/// </summary>
public class MemoryPeerCall : IPeerCall
{
    /// <summary>Small, so that a first import fills it in both directions.</summary>
    public const int Window = 8;

    private static readonly CallStatus Closed = new(CallCode.Unavailable, "the connection was closed");

    private readonly Channel<PeerMessage> _incoming = Channel.CreateBounded<PeerMessage>(Window);
    private readonly Func<PeerMessage, CancellationToken, ValueTask<PeerMessage>> _carry;
    private MemoryPeerCall _other;
    private CallStatus? _end;

    private MemoryPeerCall(Func<PeerMessage, CancellationToken, ValueTask<PeerMessage>> carry) =>
        (_carry, _other) = (carry, this);

    /// <summary>Whether nothing more arrives here.</summary>
    public bool IsClosed => _end is not null;

    /// <summary>Both ends of a new stream.</summary>
    /// <param name="carry">The way between them: it may take time, and encode and decode.</param>
    public static (Dialed Dialer, MemoryPeerCall Acceptor) Pair(
        Func<PeerMessage, CancellationToken, ValueTask<PeerMessage>> carry
    )
    {
        var (dialer, acceptor) = (new Dialed(carry), new MemoryPeerCall(carry));
        (dialer._other, acceptor._other) = (acceptor, dialer);
        return (dialer, acceptor);
    }

    /// <inheritdoc/>
    public async ValueTask<PeerMessage> ReadAsync(CancellationToken cancellationToken) =>
        await _incoming.Reader.WaitToReadAsync(cancellationToken) && _incoming.Reader.TryRead(out var message)
            ? message
            : new PeerStreamEnd(_end ?? Closed);

    /// <inheritdoc/>
    public async ValueTask<CallStatus?> SendAsync(PeerMessage message, CancellationToken cancellationToken)
    {
        var (carried, to) = (await _carry(message, cancellationToken), _other._incoming.Writer);
        return await to.WaitToWriteAsync(cancellationToken) && to.TryWrite(carried) ? null : Closed;
    }

    /// <summary>Ends both directions. The other end reads what was sent, and then the status.</summary>
    public void Close(CallStatus status)
    {
        _other.End(status);
        End(Closed);
    }

    private void End(CallStatus status)
    {
        _end ??= status;
        _incoming.Writer.TryComplete();
    }

    /// <summary>The dialer's end.</summary>
    public sealed class Dialed : MemoryPeerCall, IDialedCall
    {
        internal Dialed(Func<PeerMessage, CancellationToken, ValueTask<PeerMessage>> carry)
            : base(carry) { }

        /// <inheritdoc/>
        public ValueTask CompleteAsync()
        {
            _other.End(CallStatus.Ok);
            return ValueTask.CompletedTask;
        }

        /// <inheritdoc/>
        public void Dispose() => Close(Closed);
    }
}
