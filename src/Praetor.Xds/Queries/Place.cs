using Praetor.Model.Catalog;

namespace Praetor.Xds.Queries;

/// <summary>
/// The locality of a proxy or an instance, as a plain value that a node key can contain. The region is empty if the
/// locality is unknown.
/// </summary>
internal sealed record Place(string Region, string Zone)
{
    // A locality with a longer name counts as unknown, because each upstream and each subset repeats the names.
    private const int NameLengthMax = 1024;

    public static Place Unknown { get; } = new("", "");

    public static Place FromLocality(Locality? locality) =>
        locality is { Region.Length: > 0 and <= NameLengthMax, Zone.Length: <= NameLengthMax }
            ? new(locality.Region, locality.Zone)
            : Unknown;

    /// <summary>0 for the same zone, 1 for the same region, 2 for any other place.</summary>
    public int DistanceTo(Place other) =>
        Region != other.Region ? 2
        : Zone.Length > 0 && Zone == other.Zone ? 0
        : 1;
}
