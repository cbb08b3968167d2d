using System.Text;
using Praetor.Foundation.Text;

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

    // Room for 8 checks with any tags, for any number with 20 usual tags, and for 25 checks with 100 tags.
    private const int FewChecksMax = 8;
    private const int ShortCopyBytesMax = 1024;
    private const int LongCopiesBytesMax = 128 * 1024;

    // About so many keys with the names are built to write one check.
    private const int KeysPerCheck = 16;

    // What a check takes beside the names and tags, in a snapshot; and a tag beside its text, in an agent that has decoded it.
    private const int CheckBytes = 128;
    private const int TagBytes = 24;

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

    /// <summary>
    /// Why a token with limited rights may not give an instance so many checks or tags; null if it may. It can write any number of instances, so
    /// the copies must stay in proportion to what it sends: few checks, or short copies, or little in all.
    /// </summary>
    public static string? FaultOfProportion(string id, (long Count, long BytesEach) checks) =>
        checks is { Count: > FewChecksMax, BytesEach: > ShortCopyBytesMax }
        && checks.Count * checks.BytesEach > LongCopiesBytesMax
            ? $"Service {GoQuote.Quote(id)} has more than {FewChecksMax} checks, which would repeat names and tags for more than {LongCopiesBytesMax} bytes"
            : null;

    /// <summary>The error text for checks beyond <see cref="BytesMax"/>.</summary>
    public static string TooLong(string owner) =>
        $"The checks of {owner} would repeat names and tags for more than {BytesMax} bytes";

    private static long BytesOf(string? text) => Encoding.UTF8.GetByteCount(text ?? "");
}
