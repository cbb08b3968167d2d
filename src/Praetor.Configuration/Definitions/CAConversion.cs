using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;
using Praetor.Model.Mesh;

namespace Praetor.Configuration.Definitions;

/// <summary>
/// Converts <c>connect.ca_provider</c> and <c>connect.ca_config</c> to the CA configuration that the first leader of a
/// cluster stores.
/// </summary>
internal static class CAConversion
{
    /// <summary>Reports each key that has several spellings with different values.</summary>
    public static IEnumerable<ConfigProblem> Validate(ObjectNode given) =>
        from entry in given.Entries
        group entry by Rename(entry.Key) into spellings
        where spellings.DistinctBy(static it => GoValue.Show(it.Value)).Skip(1).Any()
        let names = string.Join(" and ", spellings.Select(static it => it.Key))
        select new ConfigProblem(
            $"connect.ca_config: {names} are the same key, with different values. Remove one of them",
            "connect.ca_config"
        );

    /// <summary>Renames the provider's keys to their spelling in the API. The leader validates the values.</summary>
    public static CAConfiguration Convert(string provider, ObjectNode given)
    {
        var config = new SortedList<string, object?>(StringComparer.Ordinal)
        {
            [nameof(CAProviderConfig.LeafCertTTL)] = "72h",
            [nameof(CAProviderConfig.IntermediateCertTTL)] = "8760h",
            [nameof(CAProviderConfig.RootCertTTL)] = "87600h",
        };
        foreach (var (key, value) in UntypedValue.Map(given))
        {
            config[Rename(key)] = value;
        }

        return new CAConfiguration
        {
            ClusterID = config.GetValueOrDefault("cluster_id") as string ?? "",
            Provider = provider,
            Config = config,
        };
    }

    private static string Rename(string key) =>
        (CAProviderConfig.Shape.Find(key) ?? VaultConfig.Shape.Find(key))?.Name ?? key;
}
