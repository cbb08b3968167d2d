namespace Praetor.Model.Watches;

/// <summary>
/// Reads the parameters of a watch by name, and keeps the first error. An unread parameter is an error too.
/// </summary>
/// <param name="values">Strings, booleans, lists and maps.</param>
public sealed class WatchParameters(IReadOnlyDictionary<string, object?> values)
{
    private readonly SortedList<string, object?> _rest = new(values.ToDictionary(), StringComparer.Ordinal);

    /// <summary>The first error in Consul's wording, or null.</summary>
    public string? Fault { get; private set; }

    /// <summary>Reads a string, which is empty if missing.</summary>
    public string Text(string name)
    {
        var value = Take(name);
        if (value is not (null or string))
        {
            Reject($"Expecting {name} to be a string");
        }

        return value as string ?? "";
    }

    /// <summary>Reads a string, and records an error if it is missing or empty.</summary>
    /// <param name="name">The parameter.</param>
    /// <param name="what">What it names, for the error text.</param>
    public string Required(string name, string what)
    {
        var text = Text(name);
        if (text.Length == 0)
        {
            Reject($"Must specify a single {what} to watch");
        }

        return text;
    }

    /// <summary>Reads a string or a list of strings.</summary>
    public IReadOnlyList<string> Texts(string name)
    {
        switch (Take(name))
        {
            case null:
                return [];
            case string one:
                return [one];
            case IEnumerable<object?> many when many.All(static item => item is string):
                return [.. many.Cast<string>()];
            default:
                Reject($"Expecting {name} to be a string or a list of strings");
                return [];
        }
    }

    /// <summary>Reads a boolean, which is false if missing.</summary>
    public bool Truth(string name)
    {
        var value = Take(name);
        if (value is not (null or bool))
        {
            Reject($"Expecting {name} to be a boolean");
        }

        return value is true;
    }

    /// <summary>Reads a nested map of parameters, which is null if missing.</summary>
    public WatchParameters? Inner(string name)
    {
        switch (Take(name))
        {
            case null:
                return null;
            case IReadOnlyDictionary<string, object?> values:
                return new WatchParameters(values);
            // Converters from HCL to JSON write a block as a list of one object.
            case IReadOnlyList<object?> { Count: 1 } blocks when blocks[0] is IReadOnlyDictionary<string, object?> only:
                return new WatchParameters(only);
            default:
                Reject($"Expecting {name} to be a map");
                return null;
        }
    }

    /// <summary>The names of the parameters that were not read yet.</summary>
    public IReadOnlyList<string> Names => [.. _rest.Keys];

    /// <summary>Records an error, unless there already is one.</summary>
    public void Reject(string fault) => Fault ??= fault;

    /// <summary>Records an error if any parameter was not read.</summary>
    public void End()
    {
        if (_rest.Count > 0)
        {
            Reject($"Invalid parameters: [{string.Join(' ', _rest.Keys)}]");
        }
    }

    private object? Take(string name) => _rest.Remove(name, out var value) ? value : null;
}
