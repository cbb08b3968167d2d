using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Rpc.Yamux;

namespace Praetor.Rpc.Calls;

/// <summary>
/// The buffers, the deadline and the accounting of one stream that a <see cref="CallServer"/> serves. Not thread-safe.
/// </summary>
internal sealed class ServedStream : IDisposable
{
    private readonly Stream _stream;
    private readonly CallAdmission _admission;
    private (QueueClient? Client, bool IsLockQuery) _countsFor;
    private QueueClient.OpenRequest _open;

    public ServedStream(Stream stream, CallAdmission admission, CancellationToken stopping)
    {
        _stream = stream;
        _admission = admission;
        Deadline = new ResettableTimeout(Timeout.InfiniteTimeSpan, admission.Time, stopping);
        Claim = admission.NewClaim();
        Messages = new MessageReader(stream, CallLimits.UnchargedBytesMax) { Claim = Claim };
        Reply = new ReplyBuffer { Client = admission.ClientOfAddress, RequestClaim = Claim };
        Close = () => Deadline.Restart(TimeSpan.Zero);
        CountForAddress();
    }

    /// <summary>Closes the stream when a request or a reply takes too long, and under memory pressure.</summary>
    public ResettableTimeout Deadline { get; }

    /// <summary>Closes the stream, from any thread.</summary>
    public Action Close { get; }

    /// <summary>Holds the memory of a request from its first bytes until its reply is sent.</summary>
    public BudgetClaim Claim { get; }

    public MessageReader Messages { get; }

    public ReplyBuffer Reply { get; }

    /// <summary>Whether the client has closed or reset its multiplexed stream, and therefore expects no reply.</summary>
    public bool IsAbandoned => _stream is YamuxStream { IsClosed: true };

    /// <summary>Whether a lock holder may have sent the latest call.</summary>
    public bool MayKeepLock { get; set; }

    /// <summary>Between calls, the stream counts as an open request of its address.</summary>
    public void CountForAddress() => CountFor(_admission.ClientOfAddress);

    /// <summary>
    /// During a call, the stream counts for the call's client. An agent sends the calls of many clients.
    /// </summary>
    /// <param name="client">Null if memory pressure must not close the stream.</param>
    public void CountFor(QueueClient? client, bool isLockQuery = false)
    {
        if ((client, isLockQuery) != _countsFor)
        {
            _open.Dispose();
            _open = client?.Open(Close, isLockQuery) ?? default;
            _countsFor = (client, isLockQuery);
        }
    }

    public void Dispose()
    {
        _open.Dispose();
        Reply.Dispose();
        Claim.Dispose();
        Deadline.Dispose();
    }
}
