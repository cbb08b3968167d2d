using System.Text;
using Praetor.Foundation.Limits;

namespace Praetor.Model.Catalog;

/// <summary>
/// Limits the length of the names, IDs and addresses in a write. They become parts of keys, often in many other
/// records.
/// </summary>
public static class NameLength
{
    /// <summary>The error text for the first field that is too long in UTF-8; null if none is.</summary>
    public static string? Validate(params ReadOnlySpan<(string Field, string Text)> fields)
    {
        foreach (var (field, text) in fields)
        {
            if (Encoding.UTF8.GetByteCount(text) > SizeLimits.Catalog.NameBytes)
            {
                return SizeLimits.Reject($"{field} is longer than {SizeLimits.Catalog.NameBytes} bytes");
            }
        }

        return null;
    }
}
