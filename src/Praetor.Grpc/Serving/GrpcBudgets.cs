using Praetor.Foundation.Limits;

namespace Praetor.Grpc.Serving;

/// <summary>The memory that the large messages of all calls of a server may hold. A call with a stream of replies has it as a feature.</summary>
internal sealed record GrpcBudgets
{
    /// <summary>Requests above <see cref="GrpcMethods.SmallLengthMax"/>: 64 of the longest logins, which are far longer than usual ones.</summary>
    public ByteBudget Requests { get; init; } = new(64 * 1024 * 1024);

    /// <summary>The same for streams that have shown a secret, which are those of peers: eight of their longest messages.</summary>
    public ByteBudget OpenedStreams { get; init; } = new(64 * 1024 * 1024);

    /// <summary>
    /// Large replies until they are sent; half is for the largest event that an agent reads. They are apart from the replies of msgpack calls, to
    /// which an agent falls back when a subscription fails.
    /// </summary>
    public ByteBudget Replies { get; init; } = new(256 * 1024 * 1024);
}
