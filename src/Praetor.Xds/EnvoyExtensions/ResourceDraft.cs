using Envoy.Config.Cluster.V3;
using Google.Protobuf;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>What one extension changes in the resources of a proxy. It is dropped if the extension fails.</summary>
/// <param name="before">The resources after the earlier extensions.</param>
/// <param name="budget">Charged with all that is copied, also if the draft is dropped.</param>
/// <param name="isRequired">Whether the extension is required.</param>
internal sealed class ResourceDraft(ResourceSet before, RenderBudget budget, bool isRequired)
{
    private readonly List<XdsResource> _changed = [];

    public ResourceSet Before => before;

    public RenderBudget Budget => budget;

    /// <summary>Whether traffic passes when the extension's plugin or service fails.</summary>
    public bool FailsOpen => !isRequired;

    public IEnumerable<Assignment> Assignments { get; set; } = before.Assignments;

    /// <summary>Changes a copy of one of <see cref="Before"/>; at most once for each.</summary>
    public void Change<T>(XdsResource resource, Action<T> change)
        where T : IMessage, new() => _changed.Add(resource.Changed(change, budget));

    /// <summary>Adds a cluster that needs no load assignment.</summary>
    public void Add(Cluster cluster) =>
        _changed.Add(XdsResource.Of(ResourceType.Cluster, cluster.Name, cluster, budget));

    public ResourceSet Finish() => before.With(_changed, Assignments, budget);
}
