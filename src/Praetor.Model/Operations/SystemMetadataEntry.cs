using Praetor.Foundation.Wire;

namespace Praetor.Model.Operations;

/// <summary>A key/value pair for the servers' internal use.</summary>
[WireRecord]
public sealed partial record SystemMetadataEntry : IRaftIndexed
{
    public string Key { get; init; } = "";

    public string Value { get; init; } = "";

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }
}
