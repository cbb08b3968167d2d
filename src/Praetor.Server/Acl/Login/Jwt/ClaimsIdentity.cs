using System.Globalization;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl.AuthMethodConfigs;

namespace Praetor.Server.Acl.Login.Jwt;

/// <summary>The claims of a token that the auth method maps to names.</summary>
/// <remarks>
/// The maps omit a missing claim, so a selector can test for its presence. Comparisons treat a missing claim as empty.
/// With the usual filter rules, <c>value.x != ""</c> and every <c>matches</c> would be true for it, and would grant
/// permissions.
/// </remarks>
internal sealed record ClaimsIdentity(
    WireMap<string> Values,
    WireMap<IReadOnlyList<string>?> Lists,
    ClaimsConfig Config
) : LoginIdentity<ClaimsIdentity>, IFilterRecord<ClaimsIdentity>
{
    // Larger numbers have lost digits in the decoder, so two users could get one name.
    private const double ExactNumberMax = (1L << 53) - 1;

    public static FilterType<ClaimsIdentity> FilterType { get; } =
        FilterTypes.Record(
            MapField("value", FilterTypes.CreateMap(FilterTypes.Text, missing: ""), static it => it.Values),
            MapField(
                "list",
                FilterTypes.CreateMap(FilterTypes.CreateList(FilterTypes.Text), missing: []),
                static it => it.Lists
            )
        );

    public override IEnumerable<(string Name, string Value)> Variables =>
        (Config.ClaimMappings?.Values ?? [])
            .Order(StringComparer.Ordinal)
            .Select(name => ($"value.{name}", Values.GetValueOrDefault(name, "")));

    /// <exception cref="AuthMethodException">A mapped claim cannot be converted to a string.</exception>
    public static ClaimsIdentity Create(ForeignJson claims, ClaimsConfig config) =>
        new(
            Map(claims, config.ClaimMappings, ToText),
            Map<IReadOnlyList<string>?>(claims, config.ListClaimMappings, ToTexts),
            config
        )
        {
            Subject = claims["sub"].Text,
        };

    private static WireMap<T> Map<T>(
        ForeignJson claims,
        IReadOnlyDictionary<string, string>? mappings,
        Func<ForeignJson, string, T> convert
    ) =>
        WireMap.From(
            (mappings ?? WireMap<string>.Empty)
                .Where(pair => Find(claims, pair.Key).Value is not null)
                .Select(pair => KeyValuePair.Create(pair.Value, convert(Find(claims, pair.Key), pair.Key)))
        );

    private static ForeignJson Find(ForeignJson claims, string name) =>
        name.StartsWith('/') ? claims.At(name) : claims[name];

    private static List<string> ToTexts(ForeignJson claim, string name) =>
        [.. claim.Items.Select(item => ToText(item, name)).Where(static text => text.Length > 0)];

    private static string ToText(ForeignJson claim, string name) =>
        claim.Value switch
        {
            null or string => claim.Text,
            bool truth => truth ? "true" : "false",
            double number when Math.Abs(number) <= ExactNumberMax => ((long)number).ToString(
                CultureInfo.InvariantCulture
            ),
            _ => throw new AuthMethodException($"error converting claim '{name}' to string"),
        };
}
