using System.Text;

namespace Praetor.Client.Models;

/// <summary>A key with its value.</summary>
public sealed partial class KeyValueEntry
{
    /// <summary>Decodes the value as UTF-8.</summary>
    public string GetString() => Encoding.UTF8.GetString(Value.Span);
}
