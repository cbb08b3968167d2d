using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Protos;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>
/// Applies the commands of Consul's experimental resource API. An entry that is not a <see cref="ResourceOperation"/>
/// is not applied.
/// </summary>
internal static class ResourceCommands
{
    /// <summary>Returns null and changes nothing if the log entry does not have the expected form.</summary>
    public static WriteOutcome? Apply(StateTransaction transaction, ReadOnlySpan<byte> entry)
    {
        try
        {
            return ProtobufMessages.Decode<ResourceOperation>(entry) switch
            {
                { Kind: ResourceOperation.Types.Kind.Write, Write.Resource: { } resource } => transaction.SetResource(
                    resource
                ),
                { Kind: ResourceOperation.Types.Kind.Delete, Delete: { } delete } => transaction.DeleteResource(
                    delete.Id,
                    delete.Version
                ),
                _ => null,
            };
        }
        catch (WireFormatException)
        {
            return null;
        }
    }
}
