using System.Text.Json.Serialization;

namespace Praetor.Client.Models;

/// <summary>The result of a write that creates an object whose ID the servers choose, such as a session.</summary>
public sealed partial class CreateResult
{
    /// <summary>The UUID of the new object.</summary>
    [JsonPropertyName("ID")]
    public string Id
    {
        get => field ?? "";
        set;
    }
}
