namespace Praetor.Client;

/// <summary>The fields of all events in docs/reference/change-stream.md.</summary>
internal sealed record ChangeEvent(
    ulong Index,
    KeyValueEntry[]? Entries,
    string[]? DeletedKeys,
    ServiceEntry[]? Instances,
    CatalogRemoval[]? DeletedInstances,
    bool KnownLeader,
    ulong LastContact,
    string? Code,
    string? Message
)
{
    public ChangeSet<KeyValueEntry> ToKeyChanges() =>
        new() { Changed = ToDictionary(Entries, it => it.Key), Deleted = DeletedKeys ?? [] };

    public ChangeSet<ServiceEntry> ToInstanceChanges() =>
        new()
        {
            Changed = ToDictionary(Instances, it => ToKey(it.Node.Name, it.Service.Id)),
            Deleted = Array.ConvertAll(DeletedInstances ?? [], it => ToKey(it.Node, it.ServiceId)),
        };

    private static string ToKey(string node, string? id) => $"{node}/{id}".ToLowerInvariant();

    private static Dictionary<string, T> ToDictionary<T>(T[]? records, Func<T, string> getKey)
        where T : class => (records ?? []).Select(ApiJson.Required).DistinctBy(getKey).ToDictionary(getKey);
}
