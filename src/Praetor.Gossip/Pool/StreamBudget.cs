using Praetor.Foundation.Limits;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>What messages that are still arriving may hold of memory, together. From any thread.</summary>
internal sealed class StreamBudget
{
    /// <summary>
    /// Two of the largest possible messages, or thousands of usual ones: peers that open streams and send without end
    /// can use no more.
    /// </summary>
    private const long BytesMax = 128 * 1024 * 1024;

    private readonly ByteBudget _budget = new(BytesMax);

    /// <summary>What is held at this moment.</summary>
    public long Held => _budget.Held;

    /// <summary>Takes some, until it is given back.</summary>
    /// <exception cref="GossipFormatException">There is no more.</exception>
    public void Take(int bytes)
    {
        if (!_budget.TryTake(bytes))
        {
            throw new GossipFormatException(GossipFault.TooLarge, "too many bytes on streams at once");
        }
    }

    public void Give(int bytes) => _budget.Give(bytes);
}
