using Praetor.Model.Json;

namespace Praetor.Registrator.Containers;

/// <summary>
/// A JSON value in a response from the container engine. A missing value or a value of another type reads as empty,
/// because responses differ between engines and versions.
/// </summary>
/// <param name="Value">As <see cref="GoJson.DecodeDynamic"/> gives it.</param>
internal readonly record struct EngineJson(object? Value)
{
    public EngineJson this[string name] =>
        new((Value as IReadOnlyDictionary<string, object?>)?.GetValueOrDefault(name));

    public string Text => Value as string ?? "";

    public int Number => Value is double number ? int.CreateSaturating(number) : 0;

    public bool IsTrue => Value is true;

    public IEnumerable<EngineJson> Items =>
        (Value as IReadOnlyList<object?> ?? []).Select(static item => new EngineJson(item));

    /// <summary>The members of an object, in the order of their names.</summary>
    public IEnumerable<(string Name, EngineJson Value)> Members =>
        (Value as IReadOnlyDictionary<string, object?>)
            ?.OrderBy(static member => member.Key, StringComparer.Ordinal)
            .Select(static member => (member.Key, new EngineJson(member.Value)))
        ?? [];

    /// <exception cref="Foundation.Wire.JsonFormatException">The bytes are not JSON.</exception>
    public static EngineJson Parse(ReadOnlySpan<byte> response) => new(GoJson.DecodeDynamic(response));
}
