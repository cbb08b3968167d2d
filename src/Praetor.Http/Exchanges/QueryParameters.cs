using System.Text;

namespace Praetor.Http.Exchanges;

/// <summary>
/// The parameters of a request, by Go's rules: split at ampersands, names are case-sensitive, plus is a space, the
/// first value of a name counts, and a name without a value is present and empty.
/// </summary>
internal sealed class QueryParameters
{
    // No route of the API knows more than a dozen parameters; repeated ones are tags and node metadata.
    public const int ParametersMax = 1_000;

    private readonly List<KeyValuePair<string, string>> _parameters = [];

    // A bit for the first character of each name. An endpoint asks for about twenty parameters, and most of them are
    // absent.
    private ulong _initials;

    /// <summary>Whether no further parameter fits. After a failure, it means that the query has too many.</summary>
    public bool IsFull => _parameters.Count == ParametersMax;

    /// <summary>
    /// Replaces the parameters with those of a query string. Returns false if the string is malformed or has too many.
    /// </summary>
    public bool TryParse(string query)
    {
        _parameters.Clear();
        _initials = 0;
        if (query.Length == 0)
        {
            return true;
        }

        var rest = query.AsSpan();
        while (true)
        {
            var ampersand = rest.IndexOf('&');
            var pair = ampersand < 0 ? rest : rest[..ampersand];
            if (!pair.IsEmpty && !TryAdd(pair))
            {
                return false;
            }

            if (ampersand < 0)
            {
                return true;
            }

            rest = rest[(ampersand + 1)..];
        }
    }

    /// <summary>Whether the parameter is present, with or without a value.</summary>
    public bool Has(string name) => Find(name) >= 0;

    /// <summary>
    /// Whether the parameter is present, and its value is not a word for false. Use this for a flag that does harm if
    /// it is on by mistake.
    /// </summary>
    public bool IsOn(string name) =>
        Has(name) && Get(name).ToUpperInvariant() is not ("0" or "F" or "FALSE" or "NO" or "OFF");

    /// <summary>The parameter's first value; empty when it isn't there.</summary>
    public string Get(string name) => Find(name) is var at && at >= 0 ? _parameters[at].Value : "";

    /// <summary>Every value of the parameter, in order.</summary>
    public IEnumerable<string> All(string name) => Has(name) ? ListValues(name) : [];

    private IEnumerable<string> ListValues(string name) =>
        _parameters.Where(it => it.Key == name).Select(static it => it.Value);

    private int Find(string name) => (_initials & GetFirstLetterBit(name)) == 0 ? -1 : Search(name);

    // A shift takes its count modulo 64.
    private static ulong GetFirstLetterBit(string name) => 1UL << (name.Length > 0 ? name[0] : 0);

    private int Search(string name)
    {
        for (var i = 0; i < _parameters.Count; i++)
        {
            if (string.Equals(_parameters[i].Key, name, StringComparison.Ordinal))
            {
                return i;
            }
        }

        return -1;
    }

    private bool TryAdd(ReadOnlySpan<char> pair)
    {
        // Go rejects semicolons, which used to separate pairs.
        if (pair.Contains(';') || IsFull)
        {
            return false;
        }

        var equals = pair.IndexOf('=');
        var name = equals < 0 ? pair : pair[..equals];
        var value = equals < 0 ? default : pair[(equals + 1)..];
        if (!TryDecode(name, out var decodedName) || !TryDecode(value, out var decodedValue))
        {
            return false;
        }

        _parameters.Add(KeyValuePair.Create(decodedName, decodedValue));
        _initials |= GetFirstLetterBit(decodedName);
        return true;
    }

    private static bool TryDecode(ReadOnlySpan<char> text, out string decoded)
    {
        if (text.IndexOfAny('%', '+') < 0)
        {
            decoded = text.ToString();
            return true;
        }

        decoded = "";
        var bytes = new byte[Encoding.UTF8.GetMaxByteCount(text.Length)];
        var length = 0;
        for (var i = 0; i < text.Length; i++)
        {
            switch (text[i])
            {
                case '+':
                    bytes[length++] = (byte)' ';
                    break;
                case '%':
                    if (
                        i + 2 >= text.Length
                        || !byte.TryParse(
                            text.Slice(i + 1, 2),
                            System.Globalization.NumberStyles.AllowHexSpecifier,
                            null,
                            out bytes[length]
                        )
                    )
                    {
                        return false;
                    }

                    length++;
                    i += 2;
                    break;
                default:
                    length += Encoding.UTF8.GetBytes(text.Slice(i, 1), bytes.AsSpan(length));
                    break;
            }
        }

        decoded = Encoding.UTF8.GetString(bytes, 0, length);
        return true;
    }
}
