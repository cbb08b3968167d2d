using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Kv;

/// <summary>Asks for the keys that are locked, or whose values contain a text (<c>Praetor.SearchKeys</c>).</summary>
[WireRecord]
public sealed partial record KeySearchRequest : QueryOptions, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public bool OnlyLocked { get; init; }

    /// <summary>Compared byte by byte; empty for any value.</summary>
    public string Contains { get; init; } = "";
}
