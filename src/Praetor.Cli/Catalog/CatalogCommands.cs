using Praetor.Cli.Running;

namespace Praetor.Cli.Catalog;

/// <summary>The entries of the command table below <c>catalog</c>.</summary>
internal static class CatalogCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group("catalog", "Shows nodes and services", "Lists the datacenters, nodes and services in the catalog."),
            new("catalog datacenters", "Lists the known datacenters", () => new CatalogDatacentersCommand()),
            new("catalog nodes", "Lists nodes", () => new CatalogNodesCommand()),
            new("catalog services", "Lists services", () => new CatalogServicesCommand()),
        ];
}
