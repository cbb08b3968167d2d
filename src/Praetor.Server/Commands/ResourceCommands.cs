using Praetor.Foundation.Wire;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>
/// What the commands of Consul's experimental resource API do. An entry is a protobuf message: field 1 says whether it is a write or a deletion,
/// and field 2 or 3 has that request. One of any other form is not applied.
/// </summary>
internal static class ResourceCommands
{
    private const ulong Write = 1;
    private const ulong Delete = 2;

    /// <summary>Null, without a change, if the entry does not have the expected form.</summary>
    public static WriteOutcome? Apply(StateTransaction transaction, ProtobufMessage entry)
    {
        try
        {
            return entry.Number(1) switch
            {
                Write when entry.Message(2).TryFind(1, out var resource) => transaction.SetResource(resource.Bytes),
                Delete => transaction.DeleteResource(entry.Message(3).Message(1), entry.Message(3).Text(2)),
                _ => null,
            };
        }
        catch (WireFormatException)
        {
            return null;
        }
    }
}
