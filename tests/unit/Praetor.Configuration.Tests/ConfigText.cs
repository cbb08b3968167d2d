using System.Collections;
using System.Reflection;
using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Foundation.Hcl;
using Praetor.Model.ConfigEntries;

namespace Praetor.Configuration.Tests;

/// <summary>
/// Shows all that a configuration holds, so that a test can see whether a key has landed in it: in a property, or,
/// where no part of the agent reads the key yet, among the values that were set.
/// </summary>
internal static class ConfigText
{
    /// <summary>What the parts of the agent are given.</summary>
    public static string FormatSettings(AgentConfig config) => Show(config with { Warnings = [] });

    public static string Format(AgentConfig config) =>
        FormatSettings(config)
        + string.Concat(
            AgentKeys
                .Schema.Keys.Where(key => key.Standing != KeyStanding.Internal && config.Raw.Has(key))
                .Select(key => $"\n{key.Path}: {Show(config.Raw.Find(key)!.Value.Value)}")
        );

    private static string Show(object? value) =>
        value switch
        {
            null => "null",
            string text => text,
            ObjectNode node => string.Join(",", node.Entries.Select(entry => entry.Key + "=" + Show(entry.Value))),
            ListNode list => string.Join(",", list.Items.Select(Show)),
            TextNode text => text.Text,
            ConfigEntry entry => Convert.ToHexString(entry.Content.Encoded),
            NumberNode number => Show(number.Value),
            IEnumerable many => "[" + string.Join(", ", many.Cast<object?>().Select(Show)) + "]",
            _ when value.GetType().Namespace!.StartsWith("Praetor", StringComparison.Ordinal)
                    && value.GetType().GetProperties(Everything) is { Length: > 0 } properties => "{"
                + string.Join(
                    ", ",
                    properties.Select(property => property.Name + ": " + Show(property.GetValue(value)))
                )
                + "}",
            _ when value.GetType().IsGenericType
                    && value.GetType().GetGenericTypeDefinition() == typeof(KeyValuePair<,>) => Show(
                value.GetType().GetProperty("Key")!.GetValue(value)
            )
                + "="
                + Show(value.GetType().GetProperty("Value")!.GetValue(value)),
            _ => value.ToString()!,
        };

    private const BindingFlags Everything = BindingFlags.Public | BindingFlags.Instance;
}
