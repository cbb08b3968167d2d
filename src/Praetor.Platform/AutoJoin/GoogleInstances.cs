using System.Text.Json;
using Praetor.Foundation.Text;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Running instances with a network tag: <c>provider=gce tag_value=... project_name=... zone_pattern=...</c>.
/// </summary>
internal sealed class GoogleInstances(CloudApi api, GoogleTokens tokens) : IJoinProvider
{
    private const string ZonePrefix = "zones/";

    public async Task<IReadOnlyList<string>> FindAsync(JoinQuery query, CancellationToken cancellationToken)
    {
        var tag = query.Required("tag_value");
        var zone = ParsePattern(query.Value("zone_pattern"));
        var token = await tokens.GetAsync(query, cancellationToken);
        var project = query.Value("project_name") is { Length: > 0 } given
            ? given
            : await tokens.ProjectAsync(cancellationToken);
        var list =
            $"https://compute.googleapis.com/compute/v1/projects/{project}/aggregated/instances?filter=status%3DRUNNING";
        var found = new List<string>();
        var page = "";
        var pages = new PageLimit();
        do
        {
            pages.Next();
            using var request = new HttpRequestMessage(
                HttpMethod.Get,
                page.Length == 0 ? list : $"{list}&pageToken={Uri.EscapeDataString(page)}"
            );
            request.Headers.Authorization = new("Bearer", token);
            var response = await api.JsonAsync(request, cancellationToken);
            found.AddRange(AddressesIn(response.At("items"), zone, tag));
            page = response.TextAt("nextPageToken");
        } while (page.Length > 0);

        return found;
    }

    private static IEnumerable<string> AddressesIn(JsonElement zones, GoPattern zone, string tag) =>
        from place in zones.ValueKind == JsonValueKind.Object ? zones.EnumerateObject() : default
        where
            place.Name.StartsWith(ZonePrefix, StringComparison.Ordinal) && zone.IsMatch(place.Name[ZonePrefix.Length..])
        from instance in place.Value.ItemsAt("instances")
        where instance.ItemsAt("tags", "items").Any(it => it.ValueKind == JsonValueKind.String && it.ValueEquals(tag))
        let address = instance.ItemsAt("networkInterfaces").Select(static it => it.TextAt("networkIP")).FirstOrDefault()
        where !string.IsNullOrEmpty(address)
        select address;

    private static GoPattern ParsePattern(string pattern) =>
        GoPattern.TryRead(pattern, out var read, out var error)
            ? read
            : throw new AutoJoinException($"discover-gce: invalid zone_pattern: {error}");
}
