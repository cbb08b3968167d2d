using Praetor.Templates.Functions;
using Praetor.Templates.Printing;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Sprig;

/// <summary>
/// Sprig's defaults and reflection: https://masterminds.github.io/sprig/defaults.html. A value is empty if <c>if</c>
/// treats it as false.
/// </summary>
internal static class SprigLogic
{
    public static void AddTo(FunctionSet sprig) =>
        sprig
            .Add(
                "default",
                static (object? fallback, object?[] given) =>
                    GoValues.IsTrue(given.FirstOrDefault()) ? given[0] : fallback
            )
            .Add("empty", static (object? value) => !GoValues.IsTrue(value))
            .Add("coalesce", static (object?[] values) => values.FirstOrDefault(GoValues.IsTrue))
            .Add("all", static (object?[] values) => values.All(GoValues.IsTrue))
            .Add("any", static (object?[] values) => values.Any(GoValues.IsTrue))
            .Add("ternary", static (object? ifTrue, object? ifFalse, bool condition) => condition ? ifTrue : ifFalse)
            .Add<string>("fail", static message => throw new TemplateException(message))
            .Add<object?>("typeOf", GetTypeName)
            .Add("typeIs", static (string type, object? value) => GetTypeName(value) == type)
            .Add(
                "typeIsLike",
                static (string type, object? value) => GetTypeName(value) == type || GetTypeName(value) == "*" + type
            )
            .Add<object?>("kindOf", Casts.GetKind)
            .Add("kindIs", static (string kind, object? value) => Casts.GetKind(value) == kind)
            .Add("deepEqual", static (object? left, object? right) => DeepValues.AreEqual(left, right))
            .Add("deepCopy", static (object? value) => DeepValues.Copy(value, new ValueWalk()))
            .AlsoAsMust("deepCopy");

    private static string GetTypeName(object? value) => GoFormat.Sprintf("%T", [value]);
}
