using System.Diagnostics.CodeAnalysis;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>Which instances of a service a request wants: by tags, by their node's metadata, by health.</summary>
public static class InstanceFilter
{
    private const int OnlyPassing = 1;
    private const int NotCritical = 2;

    /// <summary>
    /// The instances that the request wants. If only their health matters, all readers get the same list.
    /// </summary>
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
    /// Applies <see cref="ServiceSpecificRequest.HealthFilterType"/> to a reply, because servers of Consul before 1.20
    /// ignore it. What another process has sent is always an <see cref="InstanceList"/>.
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

    /// <summary>The instances of the catalog that the request wants.</summary>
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
    /// Whether no check of an instance or its node is critical, or says that its peer has it in maintenance.
    /// </summary>
    public static bool IsNotCritical(CheckServiceNode instance) =>
        JoinedChecks.Decisive(instance.Checks).All(static check => !HealthStatus.IsDown(check.Status));

    /// <summary>Whether metadata has all of the wanted pairs.</summary>
    public static bool HasMeta(
        IReadOnlyDictionary<string, string>? meta,
        IReadOnlyDictionary<string, string>? wanted
    ) =>
        wanted is null
        || wanted.All(pair => meta is not null && meta.TryGetValue(pair.Key, out var value) && value == pair.Value);

    // Old clients ask for one tag, in a field of its own.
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

    // Consul ignores tags where it looks for mesh traffic.
    private static bool LooksAtTags(this ServiceSpecificRequest request) => request.TagFilter && !request.Connect;
}
