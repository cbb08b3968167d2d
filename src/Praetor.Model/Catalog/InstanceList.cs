using System.Collections;

namespace Praetor.Model.Catalog;

/// <summary>
/// The instances of a service, in one version of them. All readers of that version get the same object, so that what
/// answers are made of is encoded once and kept beside it, and not once for each reader.
/// </summary>
/// <param name="instances">The instances. The caller must not change the array afterwards.</param>
public sealed class InstanceList(CheckServiceNode[] instances) : IReadOnlyList<CheckServiceNode>
{
    private InstanceList? _passing;
    private InstanceList? _notCritical;

    public int Count => instances.Length;

    /// <summary>Those whose checks all pass; the same object for all readers too.</summary>
    public InstanceList Passing => Selected(ref _passing, InstanceFilter.IsPassing);

    /// <summary>Those that have no critical check; the same object for all readers too.</summary>
    public InstanceList NotCritical => Selected(ref _notCritical, InstanceFilter.IsNotCritical);

    public CheckServiceNode this[int index] => instances[index];

    public IEnumerator<CheckServiceNode> GetEnumerator() => instances.AsEnumerable().GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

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
