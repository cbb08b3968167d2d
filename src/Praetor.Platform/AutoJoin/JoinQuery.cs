using System.Text;
using Praetor.Foundation.Text;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// An entry of <c>retry_join</c> that names a provider: <c>provider=aws tag_key=consul tag_value="a b"</c>. In quotes,
/// a backslash makes the next character a part of the value.
/// </summary>
public sealed class JoinQuery
{
    // The environment variables that Consul reads for missing keys. They keep secrets out of the configuration.
    private static readonly (string Provider, string Key, string Variable)[] Variables =
    [
        ("azure", "subscription_id", "ARM_SUBSCRIPTION_ID"),
        ("azure", "subscription_id", "AZURE_SUBSCRIPTION_ID"),
        ("azure", "tenant_id", "ARM_TENANT_ID"),
        ("azure", "client_id", "ARM_CLIENT_ID"),
        ("azure", "secret_access_key", "ARM_CLIENT_SECRET"),
        ("gce", "credentials_file", "GOOGLE_APPLICATION_CREDENTIALS"),
    ];

    private readonly SortedList<string, string> _values = new(StringComparer.Ordinal);

    public string Provider => Value("provider");

    /// <exception cref="AutoJoinException">The text is malformed or has a duplicate key.</exception>
    internal static JoinQuery Parse(string text)
    {
        var query = new JoinQuery();
        var at = 0;
        while (SkipSpace(text, ref at))
        {
            var equals = text.IndexOf('=', at);
            if (equals <= at || text.AsSpan(at, equals - at).ContainsAny(" \""))
            {
                throw new AutoJoinException($"discover: invalid format: no key=value at character {at + 1}");
            }

            var key = text[at..equals];
            at = equals + 1;
            if (!query._values.TryAdd(key, ReadValue(text, ref at)))
            {
                throw new AutoJoinException($"discover: duplicate key: {key}");
            }
        }

        return query;
    }

    /// <summary>Takes the values of missing keys from their environment variables.</summary>
    internal void AddEnvironment(Func<string, string?> environment)
    {
        foreach (var (provider, key, variable) in Variables)
        {
            if (provider == Provider && Value(key).Length == 0)
            {
                _values[key] = environment(variable) ?? "";
            }
        }
    }

    /// <summary>A value; empty if it is not given.</summary>
    public string Value(string key) => _values.GetValueOrDefault(key, "");

    /// <summary>Returns a mandatory value.</summary>
    /// <exception cref="AutoJoinException">It is missing.</exception>
    public string Required(string key) =>
        Value(key) is { Length: > 0 } value
            ? value
            : throw new AutoJoinException($"discover-{Provider}: {key} is missing");

    /// <summary>The URL in the key <c>endpoint</c>, or else the cloud's public one. It has no trailing slash.</summary>
    /// <exception cref="AutoJoinException">The value is neither a host nor an HTTP or HTTPS URL.</exception>
    internal string Endpoint(string fallback) =>
        Value("endpoint") is { Length: > 0 } given
            ? CloudApi
                .ParseUrl(given.Contains("://", StringComparison.Ordinal) ? given : $"https://{given}")
                .AbsoluteUri.TrimEnd('/')
            : fallback;

    /// <summary>Parses a boolean value. Returns the fallback if the key is not set.</summary>
    /// <exception cref="AutoJoinException">The value is not a boolean.</exception>
    public bool Flag(string key, bool fallback = false) =>
        Value(key) is not { Length: > 0 } value ? fallback
        : GoNumber.ParseBool(value, out var flag) == GoNumberFault.None ? flag
        : throw new AutoJoinException($"discover-{Provider}: {key} must be true or false, not {value}");

    private static bool SkipSpace(string text, ref int at)
    {
        while (at < text.Length && char.IsWhiteSpace(text[at]))
        {
            at++;
        }

        return at < text.Length;
    }

    private static string ReadValue(string text, ref int at)
    {
        if (at >= text.Length || text[at] != '"')
        {
            var start = at;
            while (at < text.Length && !char.IsWhiteSpace(text[at]))
            {
                at++;
            }

            return text[start..at];
        }

        var value = new StringBuilder();
        for (at++; at < text.Length && text[at] != '"'; at++)
        {
            at += text[at] == '\\' && at + 1 < text.Length ? 1 : 0;
            value.Append(text[at]);
        }

        if (at >= text.Length)
        {
            throw new AutoJoinException("discover: invalid format: a quote is not closed");
        }

        at++;
        return value.ToString();
    }
}
