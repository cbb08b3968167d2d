using System.Collections.ObjectModel;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Praetor.Client.Models;

/// <summary>A config entry of the service mesh. Each kind has a derived class.</summary>
public abstract class ConfigEntry : ApiObject
{
    private protected ConfigEntry(string kind) => Kind = kind;

    /// <summary>The kind, for example <c>service-defaults</c>.</summary>
    public string Kind { get; }

    /// <summary>The name, which is unique within the kind. For most kinds, it is the name of a service.</summary>
    public required string Name
    {
        get => field ?? "";
        set;
    }

    /// <summary>Your own metadata, as key/value pairs.</summary>
    public IReadOnlyDictionary<string, string> Meta
    {
        get => field ?? ReadOnlyDictionary<string, string>.Empty;
        set;
    }

    /// <summary>The Raft index at which the config entry was created.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ulong CreateIndex { get; set; }

    /// <summary>The Raft index of the last change, for <see cref="ConfigEntryClient.TryPutAsync"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ulong ModifyIndex { get; set; }

    /// <summary>Converts the JSON of the HTTP API to the class of its <c>Kind</c>.</summary>
    /// <exception cref="JsonException">The object has no <c>Kind</c>, or a field has the wrong type.</exception>
    public static ConfigEntry FromJson(JsonObject json) =>
        ApiRequest.Require(json)[nameof(Kind)] is JsonValue value
        && value.TryGetValue(out string? kind)
        && json.Deserialize(ApiJson.GetTypeInfo(ModelJson.Kinds.GetValueOrDefault(kind, typeof(UnknownConfigEntry))))
            is ConfigEntry entry
            ? entry
            : throw new JsonException("The config entry has no field Kind.");

    /// <summary>Converts the config entry to the JSON of the HTTP API.</summary>
    public JsonObject ToJson()
    {
        var type = ApiJson.GetTypeInfo(GetType());
        // Only null is serialized as null.
        var json = JsonSerializer.SerializeToNode(this, type)!.AsObject();
        if (this is MeshEntry { Name: "mesh" })
        {
            // The only config entry of this kind has no field for its name.
            json.Remove(nameof(Name));
        }

        return json;
    }
}

/// <summary>
/// A config entry of a kind that this client does not know. Its fields are in
/// <see cref="ApiObject.AdditionalProperties"/>.
/// </summary>
public sealed class UnknownConfigEntry(string kind) : ConfigEntry(kind);

/// <summary>The config entry of the kind <c>mesh</c>.</summary>
public sealed partial class MeshEntry : ConfigEntry
{
    /// <summary>Creates the config entry, whose name is always <c>mesh</c>.</summary>
    [SetsRequiredMembers]
    public MeshEntry()
        : base("mesh") => Name = "mesh";
}
