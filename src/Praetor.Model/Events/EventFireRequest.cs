using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Events;

/// <summary>Asks a server to broadcast an event to all agents of a datacenter (<c>Internal.EventFire</c>).</summary>
[WireRecord]
public sealed partial record EventFireRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter whose agents receive the event.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The event's name, against which permissions are checked.</summary>
    public string Name { get; init; } = "";

    /// <summary>The event, as <see cref="UserEventCodec"/> writes it.</summary>
    public byte[]? Payload { get; init; }
}

/// <summary>The reply of <c>Internal.EventFire</c>.</summary>
[WireRecord]
public sealed partial record EventFireResponse : QueryMeta;
