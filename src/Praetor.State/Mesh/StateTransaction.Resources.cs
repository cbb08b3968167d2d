using Praetor.Model.Protos;
using Praetor.State.Tables;

namespace Praetor.State;

// Only Consul's leaders write resources. Each write is a compare-and-set, and is in the log even if it fails.
public sealed partial class StateTransaction
{
    /// <summary>Creates a resource that has no version, or replaces the one with the same UID and version.</summary>
    /// <returns>Null if the resource's ID is malformed.</returns>
    public WriteOutcome? SetResource(ResourceMessage message)
    {
        if (Resource.Named(message.Id, message.Version) is not { } resource)
        {
            return null;
        }

        var present = Schema.Resources.Find(_store, resource.Key);
        if (resource.Version != (present?.Version ?? "") || (present is not null && present.Uid != resource.Uid))
        {
            return WriteOutcome.NotDone;
        }

        Schema.Resources.Put(_store, resource.WrittenAt(Index, message));
        return WriteOutcome.Done;
    }

    /// <summary>
    /// Deletes a resource if it has that version. A newer resource with the same name and another UID stays.
    /// </summary>
    /// <returns>Null if the ID is malformed.</returns>
    public WriteOutcome? DeleteResource(ResourceId? id, string version)
    {
        if (Resource.Named(id, version) is not { } resource)
        {
            return null;
        }

        if (Schema.Resources.Find(_store, resource.Key) is not { } present || present.Uid != resource.Uid)
        {
            return WriteOutcome.Done;
        }

        if (present.Version != version)
        {
            return WriteOutcome.NotDone;
        }

        Schema.Resources.Remove(_store, resource.Key);
        return WriteOutcome.Done;
    }
}
