using System.Globalization;

namespace Praetor.Foundation.Decoding;

/// <summary>Collects the errors from decoding one document. The messages match those of Consul's decoder.</summary>
public sealed class DecodeErrors
{
    // The limit for each kind of error, which is more than a person reads. Further errors are dropped, because every
    // two bytes of a request can cause one.
    private const int CountMax = 1000;

    private readonly List<string> _errors = [];
    private readonly List<string> _unknown = [];

    /// <summary>The sorted error messages for values of the wrong type.</summary>
    public IReadOnlyList<string> WrongValues => [.. _errors.Order(StringComparer.Ordinal)];

    /// <summary>Paths of unknown keys, in order.</summary>
    public IReadOnlyList<string> UnknownKeys => [.. _unknown.Order(StringComparer.Ordinal)];

    /// <summary>The values of the wrong type as one text; empty if there are none.</summary>
    public string WrongValuesText =>
        _errors.Count == 0
            ? ""
            : string.Create(CultureInfo.InvariantCulture, $"{_errors.Count} error(s) decoding:\n\n")
                + string.Join('\n', WrongValues.Select(error => "* " + error));

    /// <summary>
    /// Describes the first key that has two spellings with different values, or is null. Callers that ignore unknown
    /// keys check this before they store a value. They do not check stored values, which must keep loading.
    /// </summary>
    public string? SpellingConflict { get; private set; }

    /// <summary>As in Consul, the second spelling also counts as an unknown key.</summary>
    public void AddSpellingConflict(string path, string firstSpelling)
    {
        SpellingConflict ??= $"'{path}' is also set as '{firstSpelling}', with another value. Remove one of the keys";
        Unknown(path);
    }

    public void Unknown(string path) => Keep(_unknown, path);

    public void Add(string error) => Keep(_errors, error);

    private static void Keep(List<string> texts, string text)
    {
        if (texts.Count < CountMax)
        {
            texts.Add(text);
        }
    }
}
