using Praetor.Foundation.Text;

namespace Praetor.Cli.Agents;

/// <summary>
/// Validates the regular expressions in <c>-node</c>, <c>-service</c> and <c>-tag</c>, which select the agents for an
/// event.
/// </summary>
internal static class EventFilterFlags
{
    /// <summary>Returns an error for invalid values, or null.</summary>
    public static string? Validate(string node, string service, string tag)
    {
        if (!GoPattern.TryRead(node, out _, out var error))
        {
            return $"Failed to compile node filter regexp: {error}";
        }

        if (!GoPattern.TryRead(service, out _, out error))
        {
            return $"Failed to compile service filter regexp: {error}";
        }

        if (!GoPattern.TryRead(tag, out _, out error))
        {
            return $"Failed to compile tag filter regexp: {error}";
        }

        if (tag.Length > 0 && service.Length == 0)
        {
            return "Cannot provide tag filter without service filter.";
        }

        return null;
    }
}
