using Praetor.Foundation.Text;

namespace Praetor.Cli.Agents;

/// <summary>
/// The flags that say which agents an event is for: <c>-node</c>, <c>-service</c> and <c>-tag</c>, regular expressions.
/// </summary>
internal static class EventFilterFlags
{
    /// <summary>What is wrong with their values; null if nothing is.</summary>
    public static string? FaultOf(string node, string service, string tag)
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
