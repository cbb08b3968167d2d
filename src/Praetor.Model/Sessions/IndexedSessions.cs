using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Sessions;

/// <summary>The reply of the methods that read sessions.</summary>
[WireRecord]
public sealed partial record IndexedSessions : QueryMeta
{
    public IReadOnlyList<Session>? Sessions { get; init; }
}
