using System.Text.Json;
using Praetor.Foundation.Text;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Running instances with a network tag, a label or both:
/// <c>provider=gce tag_value=... label_key=... label_value=... project_name=... zone_pattern=...</c>.
/// </summary>
internal sealed class GoogleInstances(CloudApi api, GoogleTokens tokens) : IJoinProvider
{
    private const string ZonePrefix = "zones/";

    public async Task<IReadOnlyList<string>> FindAsync(JoinQuery query, CancellationToken cancellationToken)
    {
        var isWanted = CreateFilter(query);
        var zone = ParsePattern(query.Value("zone_pattern"));
        var token = await tokens.GetAsync(query, cancellationToken);
        var project = query.Value("project_name") is { Length: > 0 } given
            ? given
            : await tokens.ProjectAsync(cancellationToken);
        var list =
            $"{query.Endpoint("https://compute.googleapis.com")}/compute/v1/projects/{project}/aggregated/instances?filter=status%3DRUNNING";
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
            found.AddRange(AddressesIn(response.At("items"), zone, isWanted));
            page = response.TextAt("nextPageToken");
        } while (page.Length > 0);

        return found;
    }

    private static Func<JsonElement, bool> CreateFilter(JoinQuery query)
    {
        var label = query.Value("label_key");
        var value = label.Length > 0 ? query.Required("label_value") : "";
        var tag = label.Length > 0 ? query.Value("tag_value") : query.Required("tag_value");
        return instance =>
            (label.Length == 0 || instance.TextAt("labels", label) == value)
            && (tag.Length == 0 || instance.ItemsAt("tags", "items").Any(it => it.TextAt() == tag));
    }

    private static IEnumerable<string> AddressesIn(
        JsonElement zones,
        GoPattern zone,
        Func<JsonElement, bool> isWanted
    ) =>
        from place in zones.ValueKind == JsonValueKind.Object ? zones.EnumerateObject() : default
        where
            place.Name.StartsWith(ZonePrefix, StringComparison.Ordinal) && zone.IsMatch(place.Name[ZonePrefix.Length..])
        from instance in place.Value.ItemsAt("instances")
        where isWanted(instance)
        let address = instance.ItemsAt("networkInterfaces").Select(static it => it.TextAt("networkIP")).FirstOrDefault()
        where !string.IsNullOrEmpty(address)
        select address;

    // As in the filters of Google's API, the pattern must match the whole name.
    private static GoPattern ParsePattern(string pattern) =>
        GoPattern.TryRead(pattern.Length == 0 ? "" : $"^(?:{pattern})$", out var read, out var error)
            ? read
            : throw new AutoJoinException($"discover-gce: invalid zone_pattern: {error}");
}
