using System.Globalization;

namespace Praetor.Xds.Snapshots;

/// <summary>Bounds what one rendering makes: a few small entries can describe gigabytes. It is charged before or while things are made.</summary>
/// <param name="bytesMax">While the agent has memory to spare.</param>
/// <param name="scale">See <see cref="Site.RoomScale"/>.</param>
internal sealed class RenderBudget(long bytesMax, double scale = 1)
{
    public long BytesMax => (long)(bytesMax * scale);

    public long Spent { get; private set; }

    public bool IsUsedUp => Spent > BytesMax;

    /// <summary>Counts work that is already done; the next <see cref="Charge"/> fails if that was too much.</summary>
    public void Spend(long bytes) => Spent += bytes;

    /// <exception cref="RenderException">The budget is used up.</exception>
    public void Charge(long bytes)
    {
        Spend(bytes);
        ThrowIfUsedUp();
    }

    public void ThrowIfUsedUp()
    {
        if (IsUsedUp)
        {
            throw new RenderException(
                Spent > bytesMax
                    ? string.Create(CultureInfo.InvariantCulture, $"larger than {bytesMax >> 20} MiB")
                    : FactMemory.Shortage
            );
        }
    }
}

/// <summary>A part cannot be rendered from what users have written. It ends that rendering only, from any depth of it.</summary>
internal sealed class RenderException(string message) : Exception(message);
