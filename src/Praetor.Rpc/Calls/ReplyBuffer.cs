using System.Buffers;
using Praetor.Foundation.Limits;
using Praetor.Model.Rpc;

namespace Praetor.Rpc.Calls;

/// <summary>
/// The encoded replies of one stream, one at a time. A reply counts for the budgets while it grows, so that one without room is not encoded
/// to its end. Not thread-safe.
/// </summary>
/// <param name="claim">For the bytes up to <see cref="CallLimits.ReplyChargeMax"/>.</param>
/// <param name="beyond">For all further bytes.</param>
internal sealed class ReplyBuffer(BudgetClaim claim, BudgetClaim beyond) : IBufferWriter<byte>
{
    // What one large reply took is not kept for those that follow.
    private const int KeptMax = 64 * 1024;

    // A longer reply continues in further arrays. One array that doubles would take up to three times what is claimed.
    private const int PartLength = 1024 * 1024;

    private readonly List<ReadOnlyMemory<byte>> _full = [];
    private ArrayBufferWriter<byte> _last = new();
    private int _fullLength;

    public int Length => _fullLength + _last.WrittenCount;

    /// <summary>The bytes of the reply in their order; one part unless it is longer than a MiB.</summary>
    public IEnumerable<ReadOnlyMemory<byte>> Parts => _full.Append(_last.WrittenMemory);

    /// <summary>All bytes of a reply that has one part.</summary>
    public ReadOnlyMemory<byte> LastPart => _last.WrittenMemory;

    /// <summary>Set if a budget had no room for this reply.</summary>
    public RpcError? Refusal { get; private set; }

    public void Advance(int count) => _last.Advance(count);

    /// <exception cref="IOException">A budget has no room.</exception>
    public Memory<byte> GetMemory(int sizeHint = 0) => WithRoom(sizeHint).GetMemory(sizeHint);

    /// <exception cref="IOException">A budget has no room.</exception>
    public Span<byte> GetSpan(int sizeHint = 0) => WithRoom(sizeHint).GetSpan(sizeHint);

    /// <summary>Claims the final length, until <see cref="Clear"/>.</summary>
    /// <exception cref="IOException">A budget has no room.</exception>
    public void Complete() => Claim(Length);

    /// <summary>Forgets the reply, and gives its bytes back to the budgets.</summary>
    public void Clear()
    {
        Refusal = null;
        claim.TryResize(0);
        beyond.TryResize(0);
        _full.Clear();
        _fullLength = 0;
        _last.ResetWrittenCount();
        if (_last.Capacity > KeptMax)
        {
            _last = new ArrayBufferWriter<byte>();
        }
    }

    private ArrayBufferWriter<byte> WithRoom(int sizeHint)
    {
        if (_last.FreeCapacity < Math.Max(sizeHint, 1))
        {
            Claim((long)Length + sizeHint);
            if (_last.WrittenCount >= PartLength / 2 && _last.Capacity >= PartLength)
            {
                _full.Add(_last.WrittenMemory);
                _fullLength += _last.WrittenCount;
                _last = new ArrayBufferWriter<byte>(Math.Max(PartLength, sizeHint));
            }
        }

        return _last;
    }

    private void Claim(long length)
    {
        var charged = Math.Min(length, CallLimits.ReplyChargeMax);
        Refusal =
            length > CallLimits.ReplyBytesMax
                ? CallAdmission.TooLong
                : CallAdmission.ClaimReply(claim, charged) ?? CallAdmission.ClaimReply(beyond, length - charged);
        if (Refusal is not null)
        {
            throw new IOException("too many bytes of replies at once");
        }
    }
}
