using Envoy.Config.Cluster.V3;
using Google.Protobuf;
using Praetor.Model.Extensions;
using Praetor.Model.Proxies;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>
/// Collects one extension's changes to a proxy's resources. The changes are discarded if the extension fails.
/// </summary>
/// <param name="proxy">The proxy that has the extension.</param>
/// <param name="before">The resources after the earlier extensions.</param>
/// <param name="budget">Is charged for everything that is copied, even if the draft is dropped.</param>
/// <param name="isRequired">Whether the extension is required.</param>
internal sealed class ResourceDraft(ProxyRegistration proxy, ResourceSet before, RenderBudget budget, bool isRequired)
{
    private readonly List<XdsResource> _changed = [];

    public ProxyRegistration Proxy => proxy;

    public ResourceSet Before => before;

    public RenderBudget Budget => budget;

    /// <summary>The earlier application of the extension that this draft repeats. Null for the first application.</summary>
    public AppliedExtension? Repeated { get; init; }

    /// <summary>The cluster that the extension calls. <see cref="CalledServers"/> sets it.</summary>
    public string? Cluster { get; set; }

    /// <summary>The port that the extension names but must not call. <see cref="CalledServers"/> sets it.</summary>
    public int? BlockedPort { get; set; }

    /// <summary>
    /// Whether traffic is allowed when the extension's plugin or service fails. Always false if the extension's port is
    /// blocked. Otherwise another service on the node could disable authorization by claiming that port.
    /// </summary>
    public bool FailsOpen => !isRequired && BlockedPort is null;

    /// <summary>Whether the resources belong to no real proxy, so that an extension may call any upstream.</summary>
    public bool IsSample { get; init; }

    /// <inheritdoc cref="ResourceSet.CalledClusters"/>
    public List<string> CalledClusters { get; } = [.. before.CalledClusters];

    public IEnumerable<Assignment> Assignments { get; set; } = before.Assignments;

    /// <summary>Changes a copy of a resource in <see cref="Before"/>. Call it at most once for each resource.</summary>
    public void Change<T>(XdsResource resource, Action<T> change)
        where T : IMessage, new() => _changed.Add(resource.Changed(change, budget));

    /// <summary>Adds a cluster that needs no load assignment.</summary>
    public void Add(Cluster cluster) =>
        _changed.Add(XdsResource.Create(ResourceType.Cluster, cluster.Name, cluster, budget));

    /// <summary>Returns the changed resources. A changed public listener records the extension in its inputs.</summary>
    /// <param name="extension">The extension that has made the changes.</param>
    /// <param name="arguments">See <see cref="AppliedExtension.Arguments"/>.</param>
    public ResourceSet Finish(EnvoyExtension extension, IExtensionArguments? arguments)
    {
        var applied = new AppliedExtension(extension, arguments, Cluster, BlockedPort);
        var changed = _changed.Select(it =>
            it.Inputs is { } inputs
                ? it with
                {
                    Inputs = inputs with { Extensions = [.. inputs.Extensions, applied] },
                }
                : it
        );
        var resources = before.With(changed, Assignments, budget);
        resources.CalledClusters = CalledClusters;
        return resources;
    }
}
