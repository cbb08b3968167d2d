using System.Diagnostics.CodeAnalysis;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>Filters service instances by a request's tags, node metadata and health filter.</summary>
public static class InstanceFilter
{
    /// <summary>The <see cref="ServiceSpecificRequest.HealthFilterType"/> that selects all instances.</summary>
    public const int AnyHealth = 0;

    /// <summary>The health filter of a DNS query, which selects passing instances and those with a warning.</summary>
    public const int NotCritical = 1;

    /// <summary>The health filter of <c>?passing</c> and of <c>dns_config.only_passing</c>.</summary>
    public const int OnlyPassing = 2;

    /// <summary>Returns the matching instances. Requests that filter only by health share one list.</summary>
    public static IReadOnlyList<CheckServiceNode> Select(
        this ServiceSpecificRequest request,
        IReadOnlyList<CheckServiceNode> instances
    )
    {
        if (instances is not InstanceList list || request.LooksAtTags() || request.NodeMetaFilters is not null)
        {
            var tags = request.WantedTags();
            return
            [
                .. instances.Where(instance =>
                    tags.IsMetBy(instance.Service?.Tags)
                    && HasMeta(instance.Node?.Meta, request.NodeMetaFilters)
                    && request.WantsHealth(instance)
                ),
            ];
        }

        return ByHealth(list, request.HealthFilterType);
    }

    /// <summary>
    /// Applies <see cref="ServiceSpecificRequest.HealthFilterType"/> to a reply, because servers of Consul 1.16
    /// ignore it. A list received from another process is always an <see cref="InstanceList"/>.
    /// </summary>
    [return: NotNullIfNotNull(nameof(instances))]
    public static IReadOnlyList<CheckServiceNode>? ByHealth(
        IReadOnlyList<CheckServiceNode>? instances,
        int filterType
    ) =>
        (instances, filterType) switch
        {
            (InstanceList list, OnlyPassing) => list.Passing,
            (InstanceList list, NotCritical) => list.NotCritical,
            _ => instances,
        };

    /// <summary>Returns the instances that match the request's tags and node metadata.</summary>
    public static IReadOnlyList<ServiceNode> Select(
        this ServiceSpecificRequest request,
        IReadOnlyList<ServiceNode> instances
    )
    {
        var tags = request.WantedTags();
        return
        [
            .. instances.Where(it => tags.IsMetBy(it.ServiceTags) && HasMeta(it.NodeMeta, request.NodeMetaFilters)),
        ];
    }

    /// <summary>Whether all checks of an instance and its node pass.</summary>
    public static bool IsPassing(CheckServiceNode instance) =>
        JoinedChecks.Decisive(instance.Checks).All(static check => check.Status == HealthStatus.Passing);

    /// <summary>
    /// Whether no check of an instance or its node is critical, or has the maintenance status that a peer reports.
    /// </summary>
    public static bool IsNotCritical(CheckServiceNode instance) =>
        JoinedChecks.Decisive(instance.Checks).All(static check => !HealthStatus.IsDown(check.Status));

    /// <summary>Whether metadata has all of the wanted pairs.</summary>
    public static bool HasMeta(IReadOnlyDictionary<string, string>? meta, IReadOnlyDictionary<string, string>? wanted)
    {
        if (wanted is null)
        {
            return true;
        }

        foreach (var (key, value) in wanted)
        {
            if (meta is null || !meta.TryGetValue(key, out var present) || present != value)
            {
                return false;
            }
        }

        return true;
    }

    // Old clients send a single tag in a separate field.
    private static TagCondition WantedTags(this ServiceSpecificRequest request) =>
        request.LooksAtTags()
            ? new TagCondition(request.ServiceTags is { Count: > 0 } wanted ? wanted : [request.ServiceTag])
            : TagCondition.None;

    private static bool WantsHealth(this ServiceSpecificRequest request, CheckServiceNode instance) =>
        request.HealthFilterType switch
        {
            OnlyPassing => IsPassing(instance),
            NotCritical => IsNotCritical(instance),
            _ => true,
        };

    // Consul ignores tags in queries for mesh instances.
    private static bool LooksAtTags(this ServiceSpecificRequest request) => request.TagFilter && !request.Connect;
}
