using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;

namespace Praetor.Model.Extensions;

/// <summary>
/// The arguments of <c>builtin/property-override</c>, which sets and clears fields of Envoy's resources.
/// </summary>
[WireRecord]
[ShapedRecord]
public sealed partial record PropertyOverrideArguments : IExtensionArguments
{
    /// <summary>The default is <c>connect-proxy</c>.</summary>
    public string ProxyType { get; init; } = "";

    public bool Debug { get; init; }

    public IReadOnlyList<ResourcePatch>? Patches { get; init; }

    /// <summary>
    /// Checks only the first field of each path. The remaining fields and the value are checked when the resource is
    /// rendered.
    /// </summary>
    public string? Fault() =>
        Patches is not { Count: > 0 } patches
            ? "at least one patch is required"
            : EnvoyExtensionRules.FormatList([
                .. patches.Select(static (patch, at) => EntryRules.After($"invalid Patches[{at}]: ", patch.Fault())),
                EnvoyExtensionRules.ValidateProxyType(ProxyType),
            ]);
}

/// <summary>One change of the resources that a filter selects.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ResourcePatch
{
    public ResourceFilter ResourceFilter { get; init; } = ResourceFilter.Empty;

    /// <summary><c>add</c> or <c>remove</c>.</summary>
    public string Op { get; init; } = "";

    /// <summary>Envoy's names of fields, each after a slash.</summary>
    public string Path { get; init; } = "";

    public object? Value { get; init; }

    internal string? Fault() =>
        (
            ResourceFilter is { ResourceType: "", TrafficDirection: "", Services: null }
                ? "field ResourceFilter is required"
                : null
        )
        ?? Validate(
            ("ResourceType", ResourceFilter.ResourceType),
            "cluster",
            "cluster-load-assignment",
            "listener",
            "route"
        )
        ?? Validate(("TrafficDirection", ResourceFilter.TrafficDirection), "inbound", "outbound")
        ?? (
            ResourceFilter is { Services.Count: > 0, TrafficDirection: not "outbound" }
                ? "patch contains non-empty ResourceFilter.Services but ResourceFilter.TrafficDirection is not \"outbound\""
                : null
        )
        ?? Validate(("Op", Op), "add", "remove")
        ?? this switch
        {
            { Op: "remove", Value: not null } => "field Value is not supported for remove operation",
            { Path: "" } => "field Path is required",
            { Op: "add", Value: null } => "field Value is required",
            _ => ValidatePath(PatchableFields.ByType[ResourceFilter.ResourceType]),
        };

    /// <summary>The names in the path, from the resource inwards. There is at least one.</summary>
    public string[] Fields() => (Path is ['/', .. var rest] ? rest : Path).Split('/');

    private string? ValidatePath(string[] allowed) =>
        Fields()[0] is var first && !allowed.Contains(first)
            ? $"no match for field {GoQuote.Quote(first)} among those that a patch may change: {string.Join(", ", allowed)}"
            : null;

    private static string? Validate((string Name, string Value) field, params string[] supported) =>
        field.Value.Length == 0 ? $"field {field.Name} is required"
        : supported.Contains(field.Value) ? null
        : $"invalid {field.Name} '{GoQuote.Quote(field.Value)}'; supported values: {string.Join(", ", supported)}";
}

/// <summary>Selects the resources that a patch changes.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ResourceFilter
{
    public string ResourceType { get; init; } = "";

    public string TrafficDirection { get; init; } = "";

    /// <summary>The upstreams whose resources are patched. An empty list selects all.</summary>
    public IReadOnlyList<ServiceName>? Services { get; init; }
}
