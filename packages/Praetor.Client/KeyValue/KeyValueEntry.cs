using System.Text;

namespace Praetor.Client;

/// <summary>A key with its value.</summary>
public sealed partial class KeyValueEntry
{
    /// <summary>The whole name, with the prefix that was asked for.</summary>
    public required string Key { get; init; }

    /// <summary>The stored bytes, which may be none.</summary>
    public ReadOnlyMemory<byte> Value { get; init; }

    /// <summary>A number that the writer chose; locks mark their keys with it.</summary>
    public ulong Flags { get; init; }

    /// <summary>The session that has locked the key; null if none has.</summary>
    public string? Session { get; init; }

    /// <summary>The index of the write that created the key.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The index of the last write, for check-and-set.</summary>
    public ulong ModifyIndex { get; init; }

    /// <summary>Decodes the value as UTF-8.</summary>
    public string GetString() => Encoding.UTF8.GetString(Value.Span);
}
