using System.Text.RegularExpressions;

namespace Praetor.Packages.Generator;

/// <summary>An optional parameter, with the call that adds it to a request.</summary>
internal sealed record Option(string Type, string Name, string Description, string Apply);

/// <summary>Writes the class that holds the optional parameters of one or more methods.</summary>
internal static class OptionsClass
{
    public static void Write(Code code, IGrouping<string, Call> calls)
    {
        var parent = calls.Select(it => it.CommonOptions).Distinct().Single();
        var options = calls.SelectMany(it => it.Options).DistinctBy(it => it.Name).ToList();
        if (calls.FirstOrDefault(it => it.Options.Count != options.Count) is { } lacking)
        {
            throw new InvalidOperationException(
                $"{lacking.Method.Name} would ignore a property of {calls.Key}. Methods that share an options class "
                    + "must have the same optional parameters. Change their lines in methods.txt."
            );
        }

        var methods = calls.Select(it => $"`{it.Method.Area.Class}.{it.Method.Name}`");
        var properties = Regex
            .Matches(Repository.ReadHandWrittenPart(calls.Key), @"(\w+) \{ get; (set|init);")
            .Select(it => it.Groups[1].Value)
            .Concat(options.Select(it => it.Name))
            .ToList();
        code.Gap();
        code.Comment("summary", $"The options of {string.Join(", ", methods)}.");
        code.Block(
            $"public sealed partial class {calls.Key} : {parent}",
            () =>
            {
                code.Line(
                    $$"""
                    /// <summary>Creates the default options.</summary>
                    public {{calls.Key}}() { }

                    /// <summary>Copies the common properties, or all those of an object of this class.</summary>
                    """
                );
                code.Block(
                    $"public {calls.Key}({parent} options) : base(options)",
                    () =>
                        code.Block(
                            $"if (options is {calls.Key} same)",
                            () => properties.ForEach(it => code.Line($"{it} = same.{it};"))
                        )
                );
                foreach (var option in options)
                {
                    code.Gap();
                    code.Comment("summary", option.Description);
                    code.Line($"public {option.Type} {option.Name} {{ get; set; }}");
                }

                var steps = string.Concat(options.Select(it => $"\n    {it.Apply}"));
                code.Line("\ninternal override bool BelongsToOperation => true;");
                code.Line($"\ninternal override ApiRequest AddTo(ApiRequest request) => request{steps};");
            }
        );
    }
}
