using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Server.Acl.Login.Aws;

/// <summary>An IAM role or user.</summary>
internal sealed record AwsIdentity : LoginIdentity<AwsIdentity>, IFilterRecord<AwsIdentity>
{
    public static FilterType<AwsIdentity> FilterType { get; } =
        FilterTypes.Record(
            TextField("entity_name", static it => it.Name),
            TextField("entity_id", static it => it.Id),
            TextField("account_id", static it => it.Account),
            TextField("entity_path", static it => it.Path ?? ""),
            MapField("entity_tags", FilterTypes.CreateMap(FilterTypes.Text, missing: ""), static it => it.NamedTags)
        );

    public string Name { get; init; } = "";

    public string Id { get; init; } = "";

    public string Account { get; init; } = "";

    /// <summary>Null unless the auth method has entity details.</summary>
    public string? Path { get; init; }

    /// <summary>The names of the IAM tags that the auth method lists. Binding rules see only these tags.</summary>
    public required IReadOnlyList<string> TagNames { get; init; }

    /// <summary>All tags of the entity.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Tags { get; init; } = [];

    public override IEnumerable<(string Name, string Value)> Variables =>
        [
            ("entity_name", Name),
            ("entity_id", Id),
            ("account_id", Account),
            .. Path is null ? [] : new[] { ("entity_path", Path) },
            .. TagNames.Distinct().Select(name => ($"entity_tags.{name}", NamedTags.GetValueOrDefault(name, ""))),
        ];

    private WireMap<string> NamedTags => WireMap.From(Tags.Where(tag => TagNames.Contains(tag.Key)));
}
