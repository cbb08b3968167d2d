using Praetor.Templates.Printing;
using Praetor.Templates.Values;

namespace Praetor.Templates.Functions;

/// <summary>The functions that every template has: https://pkg.go.dev/text/template#hdr-Functions.</summary>
internal static class Builtins
{
    public static readonly FunctionSet All = new FunctionSet()
        .Add(Logical("and", stopsAt: false))
        .Add(Logical("or", stopsAt: true))
        .Add("not", static (object? value) => !GoValues.IsTrue(value))
        .Add("eq", static (object? left, object?[] others) => Comparisons.EqualsAny(left, others))
        .Add("ne", static (object? left, object? right) => !Comparisons.AreEqual(left, right))
        .Add("lt", static (object? left, object? right) => Comparisons.IsLess(left, right))
        .Add("le", static (object? left, object? right) => IsAtMost(left, right))
        .Add("gt", static (object? left, object? right) => !IsAtMost(left, right))
        .Add("ge", static (object? left, object? right) => !Comparisons.IsLess(left, right))
        .Add("len", static (object? value) => (nint)Indexing.Length(value))
        .Add<object?, object?[]>("index", Indexing.Index)
        .Add<object?, object?[]>("slice", Indexing.Slice)
        .Add("print", static (object?[] values) => GoFormat.Sprint(values))
        .Add("println", static (object?[] values) => GoFormat.Sprintln(values))
        .Add("printf", static (string format, object?[] values) => GoFormat.Sprintf(format, values))
        .Add("html", static (object?[] values) => Escapes.Html(Joined(values)))
        .Add("js", static (object?[] values) => Escapes.JavaScript(Joined(values)))
        .Add("urlquery", static (object?[] values) => Escapes.UrlQuery(Joined(values)))
        .Add<object?, object?[]>("call", Call);

    private static TemplateFunction Logical(string name, bool stopsAt) =>
        new(name, [GoType.Any, GoType.Any], static (_, arguments) => arguments[^1])
        {
            IsVariadic = true,
            StopsAt = stopsAt,
        };

    private static bool IsAtMost(object? left, object? right) =>
        Comparisons.IsLess(left, right) || Comparisons.AreEqual(left, right);

    /// <summary>
    /// Joins the arguments of an escaping function as <c>print</c> does, after replacing nil with the string
    /// <c>&lt;no value&gt;</c>.
    /// </summary>
    private static string Joined(object?[] values) =>
        GoFormat.Sprint([.. values.Select(static value => value ?? GoFormat.NoValue)]);

    /// <summary>Always fails, because Praetor never passes a function to a template as a value.</summary>
    private static object? Call(object? function, object?[] arguments) =>
        throw new TemplateException(
            function is null ? "call of nil" : $"non-function of type {GoValues.GetGoType(function)}"
        );
}
