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
    /// <summary>Renames the provider's keys to their spelling in the API. The leader validates the values.</summary>
    public static CAConfiguration Of(string provider, ObjectNode given)
    {
        var config = new SortedList<string, object?>(StringComparer.Ordinal)
        {
            [nameof(CAProviderConfig.LeafCertTTL)] = "72h",
            [nameof(CAProviderConfig.IntermediateCertTTL)] = "8760h",
            [nameof(CAProviderConfig.RootCertTTL)] = "87600h",
        };
        foreach (var (key, value) in UntypedValue.Map(given))
        {
            config[(CAProviderConfig.Shape.Find(key) ?? VaultConfig.Shape.Find(key))?.Name ?? key] = value;
        }

        return new CAConfiguration
        {
            ClusterID = config.GetValueOrDefault("cluster_id") as string ?? "",
            Provider = provider,
            Config = config,
        };
    }
}
