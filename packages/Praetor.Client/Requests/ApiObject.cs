using System.Text.Json;
using System.Text.Json.Serialization;

namespace Praetor.Client.Models;

/// <summary>An object that can be sent to the agent. Reading it and writing it back loses no field.</summary>
public abstract class ApiObject
{
    private protected ApiObject() { }

    /// <summary>
    /// The JSON fields that have no property, for example those of a newer agent. They are sent with the object.
    /// </summary>
    [JsonExtensionData]
    public IDictionary<string, JsonElement>? AdditionalProperties { get; set; }
}
