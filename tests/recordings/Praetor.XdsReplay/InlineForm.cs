using System.Text.Json.Nodes;

namespace Praetor.XdsReplay;

/// <summary>
/// Puts secrets back into the listeners and clusters that name them. Consul 1.16 and the built-in proxy use that form.
/// </summary>
/// <param name="findSecret">Returns the decoded secret with a name, or null if the proxy does not have it.</param>
internal sealed class InlineForm(Func<string, JsonNode?> findSecret)
{
    private static readonly JsonNode? AnySpiffeId = JsonNode.Parse(
        """{"matchTypedSubjectAltNames": [{"sanType": "URI", "matcher": {"prefix": "spiffe://"}}]}"""
    );

    /// <summary>Returns a changed copy. A reference to a secret that has not arrived stays in place.</summary>
    public JsonNode? Restore(JsonNode? resource)
    {
        var copy = resource?.DeepClone();
        var chains = Scenario.ListItems(copy?["filterChains"]).Append(copy?["defaultFilterChain"]);
        foreach (var owner in chains.Append(copy).OfType<JsonObject>())
        {
            if (owner["transportSocket"]?["typedConfig"]?["commonTlsContext"] is JsonObject common)
            {
                RestoreCertificate(common);
                RestoreRoots(common);
            }

            // The mark of a removed peer, which closes the connections that a changed inline certificate would close.
            if (owner["metadata"]?["filterMetadata"]?["praetor"] is not null)
            {
                owner.Remove("metadata");
            }
        }

        return copy;
    }

    private void RestoreCertificate(JsonObject common)
    {
        if (
            common["tlsCertificateSdsSecretConfigs"] is JsonArray and [var reference]
            && Find(reference)?["tlsCertificate"] is { } certificate
        )
        {
            common.Remove("tlsCertificateSdsSecretConfigs");
            common["tlsCertificates"] = new JsonArray(certificate.DeepClone());
        }
    }

    private void RestoreRoots(JsonObject common)
    {
        if (
            common["combinedValidationContext"] is not { } combined
            || Find(combined["validationContextSdsSecretConfig"])?["validationContext"]?.DeepClone() is not { } roots
        )
        {
            return;
        }

        var own = combined["defaultValidationContext"]!.AsObject();
        foreach (var (key, value) in JsonNode.DeepEquals(own, AnySpiffeId) ? [] : own)
        {
            roots[key] = value?.DeepClone();
        }

        common.Remove("combinedValidationContext");
        common["validationContext"] = roots;
    }

    private JsonNode? Find(JsonNode? reference) =>
        reference?["sdsConfig"]?["ads"] is null ? null : findSecret(reference["name"]!.ToString());
}
