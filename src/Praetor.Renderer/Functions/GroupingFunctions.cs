using System.Globalization;
using Praetor.Foundation.Text;
using Praetor.Renderer.Consul;
using Praetor.Renderer.Nomad;
using Praetor.Renderer.Queries;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Running;
using Praetor.Templates.Values;

namespace Praetor.Renderer.Functions;

/// <summary>The functions that arrange the results of queries in maps. Pure.</summary>
internal static class GroupingFunctions
{
    /// <param name="functions">The set to add the functions to.</param>
    /// <param name="explodeMap">The library's function of that name.</param>
    public static FunctionSet AddTo(FunctionSet functions, TemplateFunction explodeMap) =>
        functions
            .Add(new TemplateFunction("byKey", [ConsulTypes.Pairs], static (_, all) => ByKey(GetRecords(all[0]))))
            .Add(
                new TemplateFunction(
                    "explode",
                    [ConsulTypes.Pairs],
                    (run, all) => Explode(GetRecords(all[0]), explodeMap, run)
                )
            )
            .Add(
                new TemplateFunction(
                    "byMeta",
                    [GoType.String, ConsulTypes.Instances],
                    static (_, all) =>
                        Grouped(
                            GoType.String,
                            ConsulTypes.Instances,
                            GetRecords(all[1]),
                            instance => [BuildGroupKey(instance, all[0] as string ?? "")]
                        )
                )
            )
            .Add(
                "byTag",
                static (object? list) =>
                    Grouped(
                        GoType.String,
                        GoType.AnyList,
                        GetRecords(
                            "byTag",
                            list,
                            [ConsulTypes.Instances, ConsulTypes.Services, NomadTypes.Instances, NomadTypes.Services]
                        ),
                        static record => record.Field<GoList>("Tags").Items.OfType<object>()
                    )
            )
            .Add(
                "byPort",
                static (object? list) =>
                    Grouped(
                        GoType.Int,
                        GoType.AnyList,
                        GetRecords("byPort", list, [ConsulTypes.Instances, NomadTypes.Instances]),
                        static record => [record.Field<nint>("Port")]
                    )
            );

    private static IEnumerable<GoStruct> GetRecords(object? list) => (list as GoList)?.Items.OfType<GoStruct>() ?? [];

    private static IEnumerable<GoStruct> GetRecords(string function, object? list, GoType[] accepted) =>
        list is null || accepted.Contains(GoValues.GetGoType(list))
            ? GetRecords(list)
            : throw new TemplateException($"{function}: wrong argument type {GoValues.GetGoType(list)}");

    private static GoMap Grouped(
        GoType keyType,
        GoType listType,
        IEnumerable<GoStruct> records,
        Func<GoStruct, IEnumerable<object>> keysOf
    ) =>
        new(
            GoType.CreateMap(keyType, listType),
            from record in records
            from key in keysOf(record)
            group record by key into alike
            select (alike.Key, (object?)JsonRecords.ToList(listType, alike))
        );

    private static GoMap ByKey(IEnumerable<GoStruct> pairs)
    {
        var inner = GoType.CreateMap(GoType.String, ConsulTypes.Pair);
        return new GoMap(
            GoType.CreateMap(GoType.String, inner),
            from pair in pairs
            let parts = pair.Field<string>("Key").Split('/', 2)
            where parts.Length == 2
            group (
                (object)parts[1],
                (object?)new GoStruct(pair.Type, [pair.Values[0], parts[1], .. pair.Values.Skip(2)])
            ) by parts[0] into directory
            select ((object)directory.Key, (object?)new GoMap(inner, directory))
        );
    }

    private static object? Explode(IEnumerable<GoStruct> pairs, TemplateFunction explodeMap, TemplateRun run)
    {
        try
        {
            return explodeMap.Body(
                run,
                [
                    new GoMap(
                        GoType.AnyMap,
                        pairs.Select(static it => (it.Field<object>("Key"), (object?)it.Field<string>("Value")))
                    ),
                ]
            );
        }
        catch (TemplateException clash)
        {
            throw new TemplateException(clash.Message.Replace("explodeMap:", "explode:", StringComparison.Ordinal));
        }
    }

    /// <param name="instance">A value of <see cref="ConsulTypes.Instance"/>.</param>
    /// <param name="names">
    /// Keys of the service's meta, separated by commas. One that ends with <c>|int</c> sorts as a number.
    /// </param>
    private static string BuildGroupKey(GoStruct instance, string names)
    {
        var values = names
            .Split(',')
            .Select(name =>
            {
                var key = name.EndsWith("|int", StringComparison.Ordinal) ? name[..^"|int".Length] : name;
                var value = instance.Field<GoMap>("ServiceMeta").Entries.GetValueOrDefault(key) as string ?? "";
                return key == name
                    ? (value.Length > 0 ? value : $"_no_{key}_")
                    : PaddedNumber(value.Length > 0 ? value : "0");
            });
        return string.Concat(
            string.Join('_', values)
                .EnumerateRunes()
                .Select(static it =>
                    it.IsAscii && (char.IsAsciiLetterOrDigit((char)it.Value) || it.Value == '-') ? (char)it.Value : '_'
                )
        );
    }

    private static string PaddedNumber(string text) =>
        GoNumber.ParseDecimal(text, out var number) is not GoNumberFault.None and var fault
            ? throw new TemplateException($"cannot parse {text} as number : {GoNumber.Describe("Atoi", text, fault)}")
            : number.ToString(number < 0 ? "D4" : "D5", CultureInfo.InvariantCulture);
}
