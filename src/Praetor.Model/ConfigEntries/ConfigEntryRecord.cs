using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>The fields that all kinds of config entries share. They follow the kind's own fields.</summary>
/// <remarks>
/// The hierarchy is closed, so a switch that has no default case does not compile until it names every kind.
/// </remarks>
public closed record ConfigEntryRecord : IRaftIndexed
{
    /// <summary>
    /// Your own key/value pairs. There can be up to 64 pairs, with keys of up to 128 characters and values of up to 512
    /// characters.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>A hash of the config entry's content. The servers set this field.</summary>
    [JsonField(OmitEmpty = true)]
    public ulong Hash { get; init; }

    /// <summary>The Raft index at which the object was created. The servers set this field.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed. The servers set this field.</summary>
    public ulong ModifyIndex { get; init; }
}
