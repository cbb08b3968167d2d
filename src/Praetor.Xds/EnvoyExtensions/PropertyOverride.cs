using Envoy.Config.Cluster.V3;
using Envoy.Config.Endpoint.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Google.Protobuf;
using Praetor.Model.Extensions;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>Applies the patches of <c>builtin/property-override</c> to the resources that each selects.</summary>
internal sealed class PropertyOverride
{
    private const string AssignmentType = "cluster-load-assignment";

    private readonly ResourceDraft _draft;
    private readonly ILookup<string, ResourcePatch> _byType;
    private readonly HashSet<string> _upstreams;

    private PropertyOverride(ResourceDraft draft, IReadOnlyList<ResourcePatch> patches)
    {
        _draft = draft;
        _byType = patches.ToLookup(static it => it.ResourceFilter.ResourceType, StringComparer.Ordinal);
        _upstreams = draft
            .Before[ResourceType.Cluster]
            .Values.Concat(draft.Before[ResourceType.Listener].Values)
            .Select(static it => it.TrafficKey?.Upstream ?? "")
            .ToHashSet(StringComparer.Ordinal);
    }

    /// <param name="context">Collects notes.</param>
    /// <param name="draft">Gets the changed resources.</param>
    /// <param name="patches">Validated patches, so each path starts with one of <see cref="PatchableFields"/>.</param>
    public static void Apply(RenderContext context, ResourceDraft draft, IReadOnlyList<ResourcePatch> patches)
    {
        var pass = new PropertyOverride(draft, patches);
        pass.Patch<Cluster>(ResourceType.Cluster, "cluster");
        pass.Patch<Listener>(ResourceType.Listener, "listener");
        pass.Patch<RouteConfiguration>(ResourceType.Route, "route");
        draft.Assignments = [.. draft.Assignments.Select(pass.Patched)];
        if (
            patches.Any(static it =>
                it.ResourceFilter is { TrafficDirection: "inbound", ResourceType: "route" or AssignmentType }
            )
        )
        {
            context.Note("a patch has no effect: inbound traffic has no resources for routes and load assignments");
        }
    }

    private void Patch<T>(ResourceType type, string typeName)
        where T : IMessage, new()
    {
        foreach (var resource in _draft.Before[type].Values)
        {
            if (SelectPatches(typeName, resource) is { Count: > 0 } patches)
            {
                _draft.Change<T>(resource, value => FieldPatch.Apply(value, patches, _draft.Budget));
            }
        }
    }

    /// <summary>
    /// Attaches the patches to a load assignment, which is rendered later. The patches are tested now on an empty
    /// assignment, so that an invalid patch fails the extension.
    /// </summary>
    private Assignment Patched(Assignment assignment)
    {
        var earlier = assignment as PatchedAssignment;
        if (
            (earlier?.Plain ?? assignment) is not LoadAssignment plain
            || !_draft.Before[ResourceType.Cluster].TryGetValue(plain.Cluster, out var cluster)
            || SelectPatches(AssignmentType, cluster) is not { Count: > 0 } own
        )
        {
            return assignment;
        }

        List<ResourcePatch> patches = [.. earlier?.Patches ?? [], .. own];
        var empty = new ClusterLoadAssignment { ClusterName = plain.Cluster };
        FieldPatch.Apply(empty, patches, _draft.Budget);
        EnvoyRules.Checked(empty);
        return new PatchedAssignment(plain, patches);
    }

    /// <summary>
    /// Returns the patches that select a resource. A cluster counts as its target service if that service is also an
    /// upstream. Otherwise the cluster counts as the upstream that leads to it.
    /// </summary>
    private List<ResourcePatch> SelectPatches(string typeName, XdsResource resource)
    {
        if (resource.TrafficKey is not { } traffic)
        {
            return [];
        }

        var service =
            traffic.Target.Length > 0 && _upstreams.Contains(traffic.Target) ? traffic.Target : traffic.Upstream;
        _draft.Budget.Charge(_byType[typeName].Sum(static it => 1L + (it.ResourceFilter.Services?.Count ?? 0)));
        return
        [
            .. _byType[typeName]
                .Where(it =>
                    it.ResourceFilter.TrafficDirection == traffic.Direction
                    && (it.ResourceFilter.Services is not { Count: > 0 } named || named.Any(one => one.Name == service))
                ),
        ];
    }

    /// <summary>One proxy's copy of a load assignment that all callers of the service share.</summary>
    private sealed record PatchedAssignment(LoadAssignment Plain, IReadOnlyList<ResourcePatch> Patches) : Assignment
    {
        public override string Subject => Plain.Subject;

        public override long TextLength => Plain.TextLength;

        /// <summary>Three times the usual limit, to cover the shared assignment, its copy and the patches.</summary>
        public override long BytesMax => 3 * Plain.BytesMax;

        protected override XdsResource? Render(RenderContext context) =>
            context
                .Read(Plain)
                ?.Changed<ClusterLoadAssignment>(
                    value => FieldPatch.Apply(value, Patches, context.Budget),
                    context.Budget
                );
    }
}
