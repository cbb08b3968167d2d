using Praetor.Foundation.Limits;

namespace Praetor.Rpc.Calls;

/// <summary>
/// The memory that the calls on all connections of the server port may hold. There are several parts, so that reads which wait for minutes, and
/// replies that are not taken, leave room for writes. One client gets half of what the others leave of a part.
/// </summary>
internal sealed record CallBudgets
{
    /// <summary>What the connection of a client without a certificate holds at most: TLS, its buffer, and the request after decoding.</summary>
    public const int FirstCallBytes = 6 * CallLimits.FirstCallBytesMax;

    /// <summary>Requests that arrive, and writes until they are answered. Half is the largest request, or some 70 of the largest values.</summary>
    public ByteBudget Requests { get; init; } = new(384 * 1024 * 1024);

    /// <summary>Large reads until they are answered: thousands with the longest filters that people were seen to use.</summary>
    public ByteBudget Reads { get; init; } = new(128 * 1024 * 1024);

    /// <summary>Replies until they are sent. Half is 500 of the largest values at once, or two lists of any size.</summary>
    public ByteBudget Replies { get; init; } = new(4L * CallLimits.ReplyChargeMax);

    /// <summary>What all replies have beyond <see cref="CallLimits.ReplyChargeMax"/>: the longest reply.</summary>
    public ByteBudget LongReplies { get; init; } = new(CallLimits.ReplyBytesMax);

    /// <summary>
    /// Connections of clients without a certificate, each counted as <see cref="FirstCallBytes"/> from before its handshake. These are 512 at
    /// once: ten seconds of signing at the default rate.
    /// </summary>
    public ByteBudget FirstCalls { get; init; } = new(512L * FirstCallBytes);
}
