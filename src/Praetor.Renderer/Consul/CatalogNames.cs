using System.Runtime.CompilerServices;

namespace Praetor.Renderer.Consul;

/// <summary>
/// Remembers which strings <c>services</c> has returned. <c>service</c> looks these names up literally, instead of
/// splitting <c>v1.api</c> into a tag and a name. Thread-safe.
/// </summary>
/// <remarks>
/// The strings are compared by reference. If they were compared by their text, anyone could redirect a template's
/// <c>service "primary.db"</c> by registering a service with that name.
/// </remarks>
internal static class CatalogNames
{
    private static readonly ConditionalWeakTable<string, object?> Names = [];

    public static string Mark(string name)
    {
        Names.TryAdd(name, null);
        return name;
    }

    public static bool Contains(string name) => Names.TryGetValue(name, out _);
}
