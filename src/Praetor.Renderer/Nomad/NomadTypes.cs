using System.Runtime.CompilerServices;
using System.Text.Json;
using Praetor.Templates.Functions;
using Praetor.Templates.Library;
using Praetor.Templates.Values;
using static Praetor.Renderer.Queries.JsonRecords;

namespace Praetor.Renderer.Nomad;

/// <summary>The Go types of the results of Nomad's queries.</summary>
internal static class NomadTypes
{
    private static readonly (string, GoType)[] MetadataFields =
    [
        .. Strings("Namespace Path"),
        .. Fields(GoType.Uint64, "CreateIndex ModifyIndex"),
        .. Fields(TimeValues.TimeType, "CreateTime ModifyTime"),
    ];

    // Maps the items to their variable, for the methods Parent and Metadata. A GoMap has no field for it.
    private static readonly ConditionalWeakTable<GoMap, GoStruct> Parents = [];

    public static GoType Service { get; } =
        Struct("*dependency.NomadServicesSnippet", ("Name", GoType.String), ("Tags", Tags));

    public static GoType Services { get; } = GoType.CreateList(Service);

    public static GoType Instance { get; } =
        Struct(
            "*dependency.NomadService",
            [
                .. Strings("ID Name Node Address"),
                ("Port", GoType.Int),
                .. Strings("Datacenter"),
                ("Tags", Tags),
                .. Strings("JobID AllocID"),
            ]
        );

    public static GoType Instances { get; } = GoType.CreateList(Instance);

    private static GoType Metadata { get; } =
        Struct("*dependency.NomadVarMeta", MetadataFields) with
        {
            Methods = PrintedAs("Path"),
        };

    public static GoType MetadataList { get; } = GoType.CreateList(Metadata);

    private static GoType Item { get; } =
        Struct("dependency.NomadVarItem", [.. Strings("Key Value")]) with
        {
            Methods = PrintedAs("Value"),
            JsonForm = static item => ((GoStruct)item).Field<string>("Value"),
        };

    private static GoType Tuple { get; } = Struct("dependency.NomadVarTuple", [.. Strings("K V")]);

    private static GoType Items { get; } =
        GoType
            .CreateMap(GoType.String, Item)
            .Named(
                "dependency.NomadVarItems",
                new FunctionSet()
                    .Add(
                        Method<GoMap>("Keys", static map => GoValues.ToList(ListPairs(map).Select(static it => it.Key)))
                    )
                    .Add(
                        Method<GoMap>(
                            "Values",
                            static map => GoValues.ToList(ListPairs(map).Select(static it => it.Value))
                        )
                    )
                    .Add(
                        Method<GoMap>(
                            "Tuples",
                            static map =>
                                ToList(
                                    GoType.CreateList(Tuple),
                                    ListPairs(map).Select(static it => new GoStruct(Tuple, [it.Key, it.Value]))
                                )
                        )
                    )
                    .Add(
                        Method<GoMap>(
                            "ItemsMap",
                            static map => new GoMap(
                                GoType.AnyMap,
                                ListPairs(map).Select(static it => ((object)it.Key, (object?)it.Value))
                            )
                        )
                    )
                    .Add(Method<GoMap>("Parent", FindParent))
                    .Add(
                        Method<GoMap>(
                            "Metadata",
                            static map =>
                                FindParent(map) is { } parent
                                    ? new GoStruct(Metadata, [.. parent.Values.Take(MetadataFields.Length)])
                                    : null
                        )
                    )
            );

    private static GoType Variable { get; } =
        Struct("*dependency.NomadVariable", [.. MetadataFields, ("Items", Items)]);

    public static GoStruct ReadMetadata(JsonElement json) =>
        Record(
            Metadata,
            json,
            ("CreateTime", ReadTime(json.At("CreateTime"))),
            ("ModifyTime", ReadTime(json.At("ModifyTime")))
        );

    /// <summary>The items of a variable; null if there is no variable.</summary>
    public static GoMap? ReadItems(JsonElement json)
    {
        if (json.IsAbsent())
        {
            return null;
        }

        var items = new GoMap(
            Items,
            json.At("Items")
                .Members()
                .Select(static it => ((object)it.Name, (object?)new GoStruct(Item, [it.Name, it.Value.Text()])))
        );
        Parents.Add(items, new GoStruct(Variable, [.. ReadMetadata(json).Values, items]));
        return items;
    }

    private static GoNamed ReadTime(JsonElement nanoseconds) =>
        TimeValues.From(
            DateTimeOffset.UnixEpoch.AddTicks(
                nanoseconds.IsAbsent() ? 0 : nanoseconds.GetInt64() / TimeSpan.NanosecondsPerTick
            )
        );

    private static GoStruct? FindParent(GoMap items) => Parents.TryGetValue(items, out var parent) ? parent : null;

    private static IEnumerable<(string Key, string Value)> ListPairs(GoMap items) =>
        items
            .Entries.Values.OfType<GoStruct>()
            .Select(static it => (it.Field<string>("Key"), it.Field<string>("Value")));

    private static FunctionSet PrintedAs(string field) =>
        new FunctionSet().Add(Method<GoStruct>("String", record => record.Field<string>(field)));

    // The only argument is the receiver, which is never null.
    private static TemplateFunction Method<T>(string name, Func<T, object?> body) =>
        new(name, [], (_, all) => body((T)all[0]!));
}
