using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;

namespace Praetor.Model.Summaries;

/// <summary>Finds the nodes and instances that contain each word of a search, ignoring case. Pure.</summary>
internal sealed class CatalogSearch(string search)
{
    // Each word costs a pass over the text of the catalog. Further words are ignored.
    private const int WordsMax = 8;

    // Limits the searched text of one node or instance, whose tags can be far longer.
    private const int TextLengthMax = 2048;

    private readonly string[] _words =
    [
        .. NameCase.Lower(search).Split(' ', StringSplitOptions.RemoveEmptyEntries).Take(WordsMax),
    ];

    public bool Matches(Node node) =>
        _words.Length == 0 || AreIn(new[] { node.Name, node.Address }.Concat(FormatPairs(node.Meta)));

    public bool MatchesAny(IReadOnlyList<CheckServiceNode> instances) => _words.Length == 0 || instances.Any(Matches);

    public static IEnumerable<string> FormatPairs(IEnumerable<KeyValuePair<string, string>>? meta) =>
        (meta ?? []).Select(static pair => $"{pair.Key}={pair.Value}");

    private bool Matches(CheckServiceNode instance)
    {
        var service = instance.Service ?? NodeService.Empty;
        var (host, port) = InstanceAddress.Get(instance, isRemote: false);
        var address = HostPort.Join(host, port);
        return AreIn(
            new[] { service.Service, service.ID, address }.Concat(service.Tags ?? []).Concat(FormatPairs(service.Meta))
        );
    }

    private bool AreIn(IEnumerable<string> texts)
    {
        var length = 0;
        var all = NameCase.Lower(string.Join(' ', texts.TakeWhile(it => (length += it.Length + 1) <= TextLengthMax)));
        return Array.TrueForAll(_words, word => all.Contains(word, StringComparison.Ordinal));
    }
}
