using System.Numerics;
using Praetor.Templates.Functions;
using Praetor.Templates.Printing;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Basics;

/// <summary>
/// The arithmetic of consul-template. The last argument is the left operand, so that <c>10 | subtract 2</c> is 8.
/// </summary>
internal static class Arithmetic
{
    public static void AddTo(FunctionSet functions)
    {
        foreach (var name in (string[])["add", "subtract", "multiply", "divide", "modulo", "minimum", "maximum"])
        {
            functions.Add(
                name,
                (object? right, object? left) => Compute(name, ToNumber(name, left), ToNumber(name, right))
            );
        }
    }

    /// <summary>
    /// Computes as Go does for <c>int64</c>. An overflow wraps around, even in a division, where .NET would throw.
    /// </summary>
    public static long Compute(string name, long left, long right) =>
        unchecked((long)Compute<Int128>(name, left, right));

    private static object ToNumber(string name, object? value) =>
        GoValues.ToScalar(value) switch
        {
            nint number => (long)number,
            byte number => (ulong)number,
            (long or ulong) and var number => number,
            double number when name != "modulo" => (object)number,
            _ => throw new TemplateException(GoFormat.Sprintf("%s: unknown type for %q (%T)", [name, value, value])),
        };

    private static object Compute(string name, object left, object right) =>
        (left, right) switch
        {
            (double, _) or (_, double) => name switch
            {
                "minimum" => ToReal(left) < ToReal(right) ? left : right,
                "maximum" => ToReal(left) > ToReal(right) ? left : right,
                _ => Compute<double>(name, ToReal(left), ToReal(right)),
            },
            (ulong one, ulong other) => Compute<ulong>(name, one, other),
            _ => (object)Compute(name, ToSigned(left), ToSigned(right)),
        };

    private static T Compute<T>(string name, T left, T right)
        where T : INumber<T> =>
        name switch
        {
            "add" => unchecked(left + right),
            "subtract" => unchecked(left - right),
            "multiply" => unchecked(left * right),
            "minimum" => T.Min(left, right),
            "maximum" => T.Max(left, right),
            _ when T.IsZero(right) && right is not double => throw new TemplateException(
                "runtime error: integer divide by zero"
            ),
            "divide" => left / right,
            _ => left % right,
        };

    private static double ToReal(object number) => number as double? ?? (double)(GoValues.ToInteger(number) ?? 0);

    private static long ToSigned(object number) => unchecked((long)(GoValues.ToInteger(number) ?? 0));
}
