using System.Text.Json.Nodes;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;

namespace Praetor.Apply;

/// <summary>An object as a file defines it, or as the cluster stores it. Both have the same normalized form.</summary>
/// <param name="Name">The path without the type's directory, such as <c>service-router/web</c>.</param>
internal sealed record ManagedObject(ObjectType Type, string Name)
{
    /// <summary>How <c>covers</c>, <c>prune.txt</c> and the output name the object.</summary>
    public string Path => $"{Type.Directory}/{Name}";

    /// <summary>Equal for two spellings that the servers treat as one object.</summary>
    public string Key { get; } = Type.ToKey(Name);

    /// <summary>The file that defines the object. It is empty for a stored object.</summary>
    public string File { get; init; } = "";

    /// <summary>The API's body without IDs and indexes. Config entries and KV entries have none. Do not change it.</summary>
    public JsonObject? Body { get; init; }

    public ConfigEntry? Entry { get; init; }

    public byte[] Value { get; init; } = [];

    public ulong Flags { get; init; }

    /// <summary>An external service as its file has it, with the first status of each check.</summary>
    public RegisterRequest? Registration { get; init; }

    /// <summary>The ID of a stored policy, role or query.</summary>
    public string Id { get; init; } = "";

    /// <summary>The index for check-and-set.</summary>
    public ulong Index { get; init; }

    /// <summary>Why no file may manage this stored object, such as <c>is built in</c>; null for most objects.</summary>
    public string? Exemption { get; init; }
}
