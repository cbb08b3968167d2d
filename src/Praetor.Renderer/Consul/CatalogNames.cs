using System.Runtime.CompilerServices;

namespace Praetor.Renderer.Consul;

/// <summary>
/// Knows which strings are service names that <c>services</c> has returned. <c>service</c> looks such a name up as it
/// is, and does not read <c>v1.api</c> as a tag and a name. From any thread.
/// </summary>
/// <remarks>
/// The strings are known by their identity. If they were compared by their text, anyone could redirect a template's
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
