using Praetor.Foundation.Text;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Templates.Tests;

/// <summary>The dot and the functions of the tests; <c>BesideGo/templates.go</c> has the same.</summary>
internal static class SampleData
{
    private static readonly GoType Pair = new("main.Pair", GoKind.Struct)
    {
        Fields = [new("Name", GoType.String), new("Port", GoType.Int)],
        Methods = new FunctionSet().Add(
            new TemplateFunction(
                "Join",
                [GoType.String],
                static (_, all) => string.Join($"{all[1]}", ((GoStruct)all[0]!).Values)
            )
        ),
    };

    public static FunctionSet Functions() =>
        new FunctionSet()
            .Add("upper", static (string text) => "^" + text)
            .Add("double", static (nint number) => unchecked(2 * number))
            .Add("join", static (string separator, IReadOnlyList<string> all) => string.Join(separator, all));

    public static GoMap Dot() =>
        new(
            GoType.AnyMap,
            [
                ("I", (nint)42),
                ("L", -7L),
                ("U", 1UL << 63),
                ("F", 2.5),
                ("B", true),
                ("S", "añb <&'\">"),
                ("E", ""),
                ("X", GoString.FromBytes([(byte)'a', 0xff, (byte)'\n'])),
                ("Names", GoValues.ToList(["x", "y z"])),
                ("Any", new GoList(GoType.AnyList, [(nint)1, "two", null, 4.5])),
                ("None", GoValues.ToList([])),
                ("Meta", new GoMap(GoType.CreateMap(GoType.String, GoType.String), [("b", "2"), ("a", "1")])),
                ("Tree", new GoMap(GoType.AnyMap, [("k", new GoMap(GoType.AnyMap, [("n", (nint)99)])), ("z", false)])),
                ("Pair", new GoStruct(Pair, ["web", (nint)80])),
            ]
        );

    public static string Render(string text, TemplateOptions? options = null) =>
        Template.Parse(text, Functions(), options).Execute(Dot(), CancellationToken.None);
}
