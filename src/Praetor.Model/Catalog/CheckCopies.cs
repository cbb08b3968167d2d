using System.Text;

namespace Praetor.Model.Catalog;

/// <summary>
/// Each check repeats the names of its node and service, in its keys too, and the service's tags, in every answer and snapshot. The leader
/// limits these copies, and so does an agent, which would first keep each in memory and in a file.
/// </summary>
public static class CheckCopies
{
    /// <summary>For one instance, for the checks of a node itself, and for one request: 10,000 checks that repeat 700 bytes, or 200 that repeat 40 KiB.</summary>
    public const long BytesMax = 8 * 1024 * 1024;

    /// <summary>More than the longest name of DNS. Longer names leave room for fewer checks.</summary>
    public const int UsualNameBytesMax = 256;

    // About so many keys with the names are built to write one check.
    private const int KeysPerCheck = 16;

    // What a check takes beside the names and tags, and a tag beside its text: about their lengths in a snapshot.
    private const int CheckBytes = 128;
    private const int TagBytes = 3;

    /// <summary>What each check of an instance counts; of the node itself for null.</summary>
    public static long BytesPerCheck(string node, NodeService? service)
    {
        var names = BytesOf(node) + BytesOf(service?.ID) + BytesOf(service?.Service);
        var usual = Math.Min(names, UsualNameBytesMax);
        return CheckBytes
            + usual
            + (KeysPerCheck * (names - usual))
            + (service?.Tags?.Sum(static tag => TagBytes + BytesOf(tag)) ?? 0);
    }

    /// <summary>The error text for checks beyond <see cref="BytesMax"/>.</summary>
    public static string TooLong(string owner) =>
        $"The checks of {owner} would repeat names and tags for more than {BytesMax} bytes";

    private static long BytesOf(string? text) => Encoding.UTF8.GetByteCount(text ?? "");
}
