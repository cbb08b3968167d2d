using Praetor.Foundation.Text;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>Which instances of a service a request wants: by tags, by their node's metadata, by health.</summary>
public static class InstanceFilter
{
    private const int OnlyPassing = 1;
    private const int NotCritical = 2;

    /// <summary>The instances that the request wants. If only their health matters, all readers get the same list.</summary>
    public static IReadOnlyList<CheckServiceNode> Select(
        this ServiceSpecificRequest request,
        IReadOnlyList<CheckServiceNode> instances
    )
    {
        if (instances is not InstanceList list || request.LooksAtTags() || request.NodeMetaFilters is not null)
        {
            return [.. instances.Where(request.Matches)];
        }

        return request.HealthFilterType switch
        {
            OnlyPassing => list.Passing,
            NotCritical => list.NotCritical,
            _ => list,
        };
    }

    /// <summary>Whether all checks of an instance and its node pass.</summary>
    public static bool IsPassing(CheckServiceNode instance) =>
        instance.Checks?.All(static check => check.Status == HealthStatus.Passing) ?? true;

    /// <summary>Whether no check of an instance or its node is critical.</summary>
    public static bool IsNotCritical(CheckServiceNode instance) =>
        instance.Checks?.All(static check => check.Status != HealthStatus.Critical) ?? true;

    public static bool Matches(this ServiceSpecificRequest request, CheckServiceNode instance) =>
        request.WantsTags(instance.Service?.Tags)
        && HasMeta(instance.Node?.Meta, request.NodeMetaFilters)
        && request.WantsHealth(instance);

    public static bool Matches(this ServiceSpecificRequest request, ServiceNode instance) =>
        request.WantsTags(instance.ServiceTags) && HasMeta(instance.NodeMeta, request.NodeMetaFilters);

    /// <summary>Whether the instance has every requested tag, ignoring case. Consul ignores tags where it looks for mesh traffic.</summary>
    private static bool WantsTags(this ServiceSpecificRequest request, IReadOnlyList<string>? tags)
    {
        if (!request.LooksAtTags())
        {
            return true;
        }

        // Old clients ask for one tag, in a field of its own.
        return request.ServiceTags is { Count: > 0 } wanted
            ? wanted.All(tag => HasTag(tags, tag))
            : HasTag(tags, request.ServiceTag);
    }

    /// <summary>Whether a tag is among those of an instance, ignoring case.</summary>
    public static bool HasTag(IReadOnlyList<string>? tags, string wanted) =>
        tags?.Contains(wanted, NameCase.Comparer) ?? false;

    /// <summary>Whether metadata has all of the wanted pairs.</summary>
    public static bool HasMeta(
        IReadOnlyDictionary<string, string>? meta,
        IReadOnlyDictionary<string, string>? wanted
    ) =>
        wanted is null
        || wanted.All(pair => meta is not null && meta.TryGetValue(pair.Key, out var value) && value == pair.Value);

    private static bool WantsHealth(this ServiceSpecificRequest request, CheckServiceNode instance) =>
        request.HealthFilterType switch
        {
            OnlyPassing => IsPassing(instance),
            NotCritical => IsNotCritical(instance),
            _ => true,
        };

    private static bool LooksAtTags(this ServiceSpecificRequest request) => request.TagFilter && !request.Connect;
}
