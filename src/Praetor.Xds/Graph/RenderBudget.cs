using System.Globalization;
using Praetor.Foundation.Limits;

namespace Praetor.Xds.Graph;

/// <summary>
/// Limits the size of one rendering, because a few small config entries can describe gigabytes of resources. Charge the
/// budget before or while you create the resources.
/// </summary>
/// <param name="bytesMax">The fixed limit.</param>
/// <param name="outer">A budget that also pays for each charge that succeeds.</param>
internal sealed class RenderBudget(long bytesMax, RenderBudget? outer = null)
{
    public long Spent { get; private set; }

    public bool IsUsedUp => Spent > bytesMax;

    /// <summary>
    /// Records work that is already done. If it exceeds the budget, the next <see cref="Charge"/> fails.
    /// </summary>
    public void Spend(long bytes) => Spent += bytes;

    /// <exception cref="RenderException">The budget is used up.</exception>
    public void Charge(long bytes)
    {
        Spend(bytes);
        ThrowIfUsedUp();
        outer?.Charge(bytes);
    }

    public void ThrowIfUsedUp()
    {
        if (IsUsedUp)
        {
            Rejections.Count(RejectionReason.ProxySize);
            throw new TooLargeException(
                string.Create(CultureInfo.InvariantCulture, $"larger than {bytesMax >> 20} MiB")
            );
        }
    }
}

/// <summary>
/// Reports that a node cannot be rendered from the configuration that users have written. The exception aborts only the
/// rendering of that node.
/// </summary>
internal class RenderException(string message, Exception? cause = null) : Exception(message, cause);

/// <summary>A rendering has used up a <see cref="RenderBudget"/>.</summary>
internal sealed class TooLargeException(string message) : RenderException(message);
