using Praetor.Model.Catalog;

namespace Praetor.Model.ExternalChecks;

/// <summary>Recognizes the nodes without an agent by the metadata that consul-esm uses.</summary>
public static class ExternalNodes
{
    public const string MetaKey = "external-node";

    public static bool IsExternal(Node? node) => node?.Meta?.GetValueOrDefault(MetaKey) == "true";
}
