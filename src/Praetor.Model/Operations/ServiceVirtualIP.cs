using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.Operations;

/// <summary>The virtual address of a service (snapshot record 32, log entry 43).</summary>
[WireRecord]
public sealed partial record ServiceVirtualIP : IRaftIndexed
{
    public PeeredServiceName Service { get; init; } = PeeredServiceName.Empty;

    /// <summary>The offset from the start of the address range, in 16 bytes.</summary>
    public byte[]? IP { get; init; }

    /// <summary>The addresses that were assigned manually.</summary>
    public IReadOnlyList<string>? ManualIPs { get; init; }

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }
}
