using System.Runtime.CompilerServices;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Validation;

/// <summary>
/// Finds the mistakes in a config entry by rendering its parts with the code that serves proxies. The leader calls it
/// before it proposes a write. Never call it when a server applies the log, restores a snapshot or replicates, because a
/// Consul server may have accepted the config entry. Thread-safe.
/// </summary>
public static class EntryValidation
{
    private static readonly AgentSettings Settings = new(Datacenter: "", AllowsByDefault: false, CheckSources: []);

    // Each request for the status validates all stored config entries. A result is freed with its config entry.
    private static readonly ConditionalWeakTable<ConfigEntry, StrongBox<string?>> Results = [];

    /// <summary>
    /// Returns the first field that cannot be rendered, and the cause, such as <c>Routes[0].Match: …</c>. Returns null if
    /// there is none. The result does not depend on other config entries.
    /// </summary>
    public static string? Validate(ConfigEntry entry) =>
        Results
            .GetValue(
                entry,
                static it =>
                    new((string?)RenderContext.Render(new FirstFault(it), Settings, static _ => new(), new()).Value)
            )
            .Value;

    /// <summary>This node reads no other node, and is never part of a graph.</summary>
    private sealed record FirstFault(ConfigEntry Entry) : Derived<string>
    {
        public override string Subject => Entry.Kind;

        protected override string? Render(RenderContext context)
        {
            var field = "";
            try
            {
                foreach (var part in new EntryParts(context).List(Entry))
                {
                    field = part.Field;
                    part.Render();
                }

                return null;
            }
            catch (RenderException fault)
            {
                return NodeState.Shorten($"{field}: {fault.Message}");
            }
            catch (WireFormatException malformed)
            {
                // Only a stored config entry can have fields of the wrong types.
                return NodeState.Shorten(malformed.Message);
            }
        }
    }
}
