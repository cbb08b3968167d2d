using System.Collections;

namespace Praetor.Model.Catalog;

/// <summary>
/// One version of a service's instances. All readers of that version get the same object, so the parts of responses can
/// be encoded once and cached with it.
/// </summary>
/// <param name="instances">The instances. The caller must not change the array afterwards.</param>
public sealed class InstanceList(CheckServiceNode[] instances) : IReadOnlyList<CheckServiceNode>
{
    private InstanceList? _passing;
    private InstanceList? _notCritical;

    public int Count => instances.Length;

    /// <summary>The instances whose checks all pass. All readers share this list too.</summary>
    public InstanceList Passing => Selected(ref _passing, InstanceFilter.IsPassing);

    /// <summary>The instances without a critical check. All readers share this list too.</summary>
    public InstanceList NotCritical => Selected(ref _notCritical, InstanceFilter.IsNotCritical);

    /// <summary>One instance's service if all have exactly its name and peer, and otherwise null.</summary>
    public NodeService? SoleService => field ??= FindSoleService();

    public CheckServiceNode this[int index] => instances[index];

    public IEnumerator<CheckServiceNode> GetEnumerator() => instances.AsEnumerable().GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private NodeService? FindSoleService() =>
        instances is [{ Service: { } first }, ..]
        && Array.TrueForAll(
            instances,
            it => it.Service?.Service == first.Service && it.Service.PeerName == first.PeerName
        )
            ? first
            : null;

    private InstanceList Selected(ref InstanceList? selected, Predicate<CheckServiceNode> isWanted)
    {
        if (Volatile.Read(ref selected) is { } known)
        {
            return known;
        }

        var made = Array.TrueForAll(instances, isWanted) ? this : new InstanceList(Array.FindAll(instances, isWanted));
        return Interlocked.CompareExchange(ref selected, made, null) ?? made;
    }
}
