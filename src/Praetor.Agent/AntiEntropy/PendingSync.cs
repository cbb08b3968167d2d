namespace Praetor.Agent.AntiEntropy;

/// <summary>
/// An entry that has to be written to the catalog: a service, a check, or the node if neither ID is set.
/// </summary>
internal readonly record struct PendingSync(string? ServiceId, string? CheckId)
{
    public static PendingSync OfNode => default;

    public static PendingSync ForService(string id) => new(id, null);

    public static PendingSync ForCheck(string id) => new(null, id);
}
