using Praetor.Foundation.Wire;

namespace Praetor.Model.Operations;

/// <summary>A virtual address that can be assigned next (snapshot record 33).</summary>
[WireRecord]
public sealed partial record FreeVirtualIP
{
    /// <summary>The offset from the start of the address range, in 16 bytes.</summary>
    public byte[]? IP { get; init; }

    /// <summary>Whether all higher addresses are free too.</summary>
    public bool IsCounter { get; init; }
}
