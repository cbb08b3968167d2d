using System.Text.Json;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Network interfaces with a tag, <c>provider=azure tag_name=... tag_value=... subscription_id=...</c>, or those of a
/// scale set, <c>resource_group=... vm_scale_set=...</c>.
/// </summary>
/// <param name="api">Sends the requests.</param>
/// <param name="tokenOf">
/// Gets a token for an entry and the address of an API, as <see cref="AzureTokens"/> does.
/// </param>
internal sealed class AzureInterfaces(CloudApi api, Func<JoinQuery, string, CancellationToken, Task<string>> tokenOf)
    : IJoinProvider
{
    public async Task<IReadOnlyList<string>> FindAsync(JoinQuery query, CancellationToken cancellationToken)
    {
        var management = query.Endpoint("https://management.azure.com");
        var subscription = $"{management}/subscriptions/{query.Required("subscription_id")}";
        var scaleSet = query.Value("vm_scale_set");
        var next =
            scaleSet.Length > 0
                ? $"{subscription}/resourceGroups/{query.Required("resource_group")}/providers/Microsoft.Compute/virtualMachineScaleSets/{scaleSet}/networkInterfaces?api-version=2018-10-01"
                : $"{subscription}/providers/Microsoft.Network/networkInterfaces?api-version=2023-09-01";
        var (tag, value) = scaleSet.Length > 0 ? ("", "") : (query.Required("tag_name"), query.Required("tag_value"));
        var token = await tokenOf(query, management, cancellationToken);
        var found = new List<string>();
        var pages = new PageLimit();
        while (next.Length > 0)
        {
            pages.Next();
            using var request = new HttpRequestMessage(HttpMethod.Get, next);
            request.Headers.Authorization = new("Bearer", token);
            var page = await api.JsonAsync(request, cancellationToken);
            found.AddRange(
                page.ItemsAt("value")
                    .Where(it => tag.Length == 0 || it.TextAt("tags", tag) == value)
                    .Select(ReadAddress)
            );
            next = page.TextAt("nextLink");
        }

        return [.. found.Where(static address => address.Length > 0)];
    }

    private static string ReadAddress(JsonElement networkInterface) =>
        networkInterface
            .ItemsAt("properties", "ipConfigurations")
            .Select(static it => it.TextAt("properties", "privateIPAddress"))
            .FirstOrDefault(static address => address.Length > 0, "");
}
