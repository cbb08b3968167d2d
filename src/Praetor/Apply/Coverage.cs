using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.RestClient.Kv;

namespace Praetor.Apply;

/// <summary>The list <c>covers</c>: the prefixes of the objects for which a directory is responsible.</summary>
internal sealed class Coverage
{
    private const string AnyKind = "config/*/";

    private readonly List<ManagedObject> _prefixes;

    /// <param name="texts">Prefixes that <see cref="Validate"/> accepts.</param>
    public Coverage(IReadOnlyList<string> texts)
    {
        Texts = texts;
        _prefixes = [.. texts.SelectMany(Expand).Select(ObjectType.ParsePath).OfType<ManagedObject>()];
    }

    public IReadOnlyList<string> Texts { get; }

    public static string? Validate(string text)
    {
        var prefix = ObjectType.ParsePath(Expand(text).First());
        var fault = prefix switch
        {
            null =>
                $"must start with one of {string.Join(", ", ObjectType.All.Select(static it => $"{it.Directory}/"))}",
            _ when prefix.Name.Contains('*', StringComparison.Ordinal) =>
                $"is a prefix, and needs no wildcard. Only the kind can be a wildcard, as in {AnyKind}shop-",
            _ when prefix.Type == ObjectType.Kv && KvApi.NeedsTransaction(prefix.Name) =>
                "must not have an empty segment, or the segments . and ..",
            _ when prefix.Type == ObjectType.Config && !MatchesKind(prefix.Name) =>
                $"matches no kind of config entry. To cover a prefix of names, write {AnyKind}PREFIX",
            _ => null,
        };
        return fault is null ? null : $"{GoQuote.Quote(text)} {fault}";
    }

    /// <summary>Whether the object is covered. For a prefix, this means that everything below it is covered.</summary>
    public bool Includes(ManagedObject item) =>
        _prefixes.Exists(it => item.Key.StartsWith(it.Key, StringComparison.Ordinal));

    /// <summary>Whether an object whose name has this prefix can be covered.</summary>
    public bool Touches(ObjectType type, string prefix = "") =>
        Includes(new(type, prefix))
        || _prefixes.Exists(it => it.Key.StartsWith(type.ToKey(prefix), StringComparison.Ordinal));

    /// <summary>The prefixes of the type's names, without those that a shorter prefix includes.</summary>
    public IEnumerable<string> ListPrefixes(ObjectType type) =>
        _prefixes
            .Where(it => it.Type == type)
            .Select(static it => it.Name)
            .Distinct()
            .Where(name => name.Length == 0 || !Includes(new(type, name[..^1])));

    private static bool MatchesKind(string prefix) =>
        ConfigEntryKinds.All.Any(kind =>
            kind.StartsWith(prefix, StringComparison.Ordinal) || prefix.StartsWith($"{kind}/", StringComparison.Ordinal)
        );

    private static IEnumerable<string> Expand(string text) =>
        text.StartsWith(AnyKind, StringComparison.Ordinal)
            ? ConfigEntryKinds.All.Select(kind => $"config/{kind}/{text[AnyKind.Length..]}")
            : [text];
}
