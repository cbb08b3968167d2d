using System.Buffers;
using Praetor.Foundation.Limits;
using Praetor.Model.Rpc;

namespace Praetor.Rpc.Calls;

/// <summary>
/// The encoded replies of one stream, one at a time. A large reply claims its memory while it grows. Not thread-safe.
/// </summary>
internal sealed class ReplyBuffer : IBufferWriter<byte>, IDisposable
{
    // A larger buffer is not reused for the next reply.
    private const int KeptMax = 64 * 1024;

    // A longer reply continues in further arrays. One array that doubles would take up to three times what is claimed.
    private const int PartLength = 1024 * 1024;

    private readonly List<ReadOnlyMemory<byte>> _full = [];
    private ArrayBufferWriter<byte> _last = new();
    private int _fullLength;
    private BudgetClaim? _claim;

    // Whether the claim covers the whole reply already.
    private bool _isClaimed;

    // Whether the reply can be dropped, and encoded again after a wait.
    private bool _mayWait;

    // Set when the memory has run out. The encoding then goes on only to find the length, and its bytes are dropped.
    private long? _dropped;

    /// <summary>The client that is charged for the next reply.</summary>
    public required QueueClient Client { get; set; }

    /// <summary>The claim of the request. A reply does not wait for memory while its request holds some.</summary>
    public BudgetClaim? RequestClaim { get; init; }

    public int Length => _fullLength + _last.WrittenCount;

    /// <summary>The bytes of the reply in their order; one part unless it is longer than a MiB.</summary>
    public IEnumerable<ReadOnlyMemory<byte>> Parts => _full.Append(_last.WrittenMemory);

    /// <summary>All bytes of a reply that has one part.</summary>
    public ReadOnlyMemory<byte> LastPart => _last.WrittenMemory;

    public void Advance(int count) => _last.Advance(count);

    public Memory<byte> GetMemory(int sizeHint = 0) => WithRoom(sizeHint).GetMemory(sizeHint);

    public Span<byte> GetSpan(int sizeHint = 0) => WithRoom(sizeHint).GetSpan(sizeHint);

    /// <summary>
    /// Encodes a reply. If there is no memory for it, waits for the memory and encodes the reply again.
    /// </summary>
    /// <returns>Null if the buffer has the reply.</returns>
    public async ValueTask<RpcError?> EncodeAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TReply reply,
        CancellationToken cancellationToken
    )
    {
        // A forwarded reply must not wait, because it is a copy that would stay in memory meanwhile.
        _mayWait = RequestClaim is not { Held: > 0 } && ReplyCopies.GetBytes(reply) == 0;
        try
        {
            method.EncodeReply(this, reply);
        }
        catch (InternalBufferOverflowException)
        {
            return OverloadErrors.Reject(Claim, long.MaxValue);
        }

        if (_dropped is null)
        {
            return null;
        }

        var length = _dropped.Value + Length;
        Clear();
        if (!_mayWait || !await Claim.ResizeAsync(length, cancellationToken))
        {
            return OverloadErrors.Reject(Claim, length);
        }

        _isClaimed = true;
        method.EncodeReply(this, reply);
        return null;
    }

    /// <inheritdoc cref="BudgetClaim.BeginTransfer"/>
    public void BeginTransfer(Action disconnect) => _claim?.BeginTransfer(disconnect);

    public void Dispose() => Clear();

    /// <summary>Forgets the reply, and releases its memory.</summary>
    public void Clear()
    {
        _claim?.Dispose();
        _claim = null;
        _isClaimed = false;
        _dropped = null;
        _full.Clear();
        _fullLength = 0;
        _last.ResetWrittenCount();
        if (_last.Capacity > KeptMax)
        {
            _last = new ArrayBufferWriter<byte>();
        }
    }

    private BudgetClaim Claim => _claim ??= Client.NewClaim(CallLimits.UnchargedBytesMax);

    /// <exception cref="InternalBufferOverflowException">The reply is too large even for an idle server.</exception>
    private ArrayBufferWriter<byte> WithRoom(int sizeHint)
    {
        if (_last.FreeCapacity >= Math.Max(sizeHint, 1))
        {
            return _last;
        }

        var length = (_dropped ?? 0) + Length + sizeHint;
        if (length > Math.Min(Claim.BytesMax, CallLimits.ReplyBytesMax) && !_isClaimed)
        {
            throw new InternalBufferOverflowException();
        }

        // The last part doubles, or a new part begins.
        var capacity = length + Math.Min(Length, PartLength);
        if (_dropped is not null || !(_isClaimed || Claim.TryResize(capacity, isNew: _mayWait)))
        {
            _dropped = length - sizeHint;
            _full.Clear();
            _fullLength = 0;
            _last.ResetWrittenCount();
        }
        else if (_last.WrittenCount >= PartLength / 2 && _last.Capacity >= PartLength)
        {
            _full.Add(_last.WrittenMemory);
            _fullLength += _last.WrittenCount;
            _last = new ArrayBufferWriter<byte>(Math.Max(PartLength, sizeHint));
        }

        return _last;
    }
}
