using Praetor.Templates.Functions;
using Praetor.Templates.Syntax;
using Praetor.Templates.Values;

namespace Praetor.Templates.Running;

// Calls of functions and methods, with the checks of their arguments.
public sealed partial class TemplateRun
{
    /// <param name="function">The function or method to call.</param>
    /// <param name="receiver">The receiver of a method, or null for a function.</param>
    /// <param name="dot">The value of <c>.</c> in the arguments.</param>
    /// <param name="arguments">The arguments, which are evaluated from left to right.</param>
    private object? Call(TemplateFunction function, object? receiver, object? dot, Arguments arguments)
    {
        CheckCount(function, arguments);
        var first = receiver is null ? 0 : 1;
        var values = new object?[first + arguments.Count];
        Array.Fill(values, receiver, 0, first);
        for (var at = 0; at < arguments.Count; at++)
        {
            var type = function.Parameters[Math.Min(at, function.Parameters.Count - 1)];
            var value =
                at < arguments.Written.Length
                    ? EvaluateArgument(arguments.Written[at], type, dot)
                    : Checked(arguments.Piped, type);
            if (function.StopsAt is { } deciding && GoValues.IsTrue(value) == deciding)
            {
                return value;
            }

            values[first + at] = value;
        }

        return Invoke(function, values, arguments.At);
    }

    private object? Invoke(TemplateFunction function, object?[] values, Extent at)
    {
        var name = _name;
        try
        {
            var result = function.Body(this, values);
            GoValues.CheckLength(
                result switch
                {
                    string text => text.Length,
                    GoList list => list.Items.Count,
                    _ => 0,
                }
            );
            return result;
        }
        catch (TemplateException failure) when (failure.Place is null && ReferenceEquals(name, _name))
        {
            // The filter excludes failures in a template that the function rendered, so they keep their own location.
            throw _template.Source.RunError(at, name, $"error calling {function.Name}: {failure.Message}");
        }
    }

    private static void CheckCount(TemplateFunction function, Arguments arguments)
    {
        var wanted = function.Parameters.Count - (function.IsVariadic ? 1 : 0);
        if (function.IsVariadic ? arguments.Count < wanted : arguments.Count != wanted)
        {
            throw new TemplateException(
                function.IsVariadic
                    ? $"wrong number of args for {function.Name}: want at least {wanted} got {arguments.Written.Length}"
                    : $"wrong number of args for {function.Name}: want {wanted} got {arguments.Count}"
            );
        }
    }

    private object? EvaluateArgument(Operand operand, GoType type, object? dot)
    {
        _at = operand.At;
        return operand switch
        {
            Operand.Literal literal => ConvertLiteral(literal, type),
            Operand.Nil => type.CanBeNil ? type.Zero : throw new TemplateException($"cannot assign nil to {type}"),
            _ => Checked(Evaluate(operand, dot, Arguments.None(operand.At)), type),
        };
    }

    private static object? Checked(object? value, GoType type) =>
        value is null ? (type.CanBeNil ? type.Zero : throw new TemplateException($"invalid value; expected {type}"))
        : type.Accepts(GoValues.GetGoType(value)) ? value
        : throw new TemplateException($"wrong type for value; expected {type}; got {GoValues.GetGoType(value)}");

    /// <summary>Converts a literal to the parameter's type. Other arguments are not converted.</summary>
    private object ConvertLiteral(Operand.Literal literal, GoType type) =>
        (type.Kind, literal.Value) switch
        {
            (GoKind.Any, NumberLiteral { IsWrittenAsFloat: true } number) => number.Float,
            (GoKind.Any or GoKind.Signed, NumberLiteral { Whole: { } whole }) when whole <= long.MaxValue => (
                type.Kind == GoKind.Any ? GoType.Int : type
            ).FromInteger(whole),
            (GoKind.Unsigned, NumberLiteral { Whole: { } whole }) when whole >= 0 => type.FromInteger(whole),
            (GoKind.Float, NumberLiteral number) => type.FromScalar(number.Float),
            (GoKind.Any or GoKind.Bool, bool) or (GoKind.Any or GoKind.String, string) => type.FromScalar(
                literal.Value
            ),
            _ => throw new TemplateException(DescribeMismatch(_template.Source.GetText(literal.At), type)),
        };

    private static string DescribeMismatch(string literal, GoType type) =>
        type.Kind switch
        {
            GoKind.Any => $"{literal} overflows int",
            GoKind.Bool => $"expected bool; found {literal}",
            GoKind.Signed => $"expected integer; found {literal}",
            GoKind.Unsigned => $"expected unsigned integer; found {literal}",
            GoKind.Float => $"expected float; found {literal}",
            GoKind.String => $"expected string; found {literal}",
            _ => $"can't handle {literal} for arg of type {type}",
        };
}
