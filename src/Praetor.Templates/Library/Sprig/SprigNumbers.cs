using Praetor.Foundation.Text;
using Praetor.Templates.Functions;
using Praetor.Templates.Library.Basics;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Sprig;

/// <summary>Sprig's conversions, arithmetic and sequences: https://masterminds.github.io/sprig/math.html.</summary>
internal static class SprigNumbers
{
    private static readonly GoType IntList = GoType.CreateList(GoType.Int);

    public static void AddTo(FunctionSet sprig)
    {
        AddIntegers(sprig);
        AddReals(sprig);
        sprig
            .Add("until", static (nint end) => new GoList(IntList, Steps(0, end, end < 0 ? -1 : 1)))
            .Add("untilStep", static (nint begin, nint end, nint step) => new GoList(IntList, Steps(begin, end, step)))
            .Add(
                new TemplateFunction(
                    "seq",
                    [GoType.Int],
                    static (_, all) => GoStrings.Join(" ", Sequence([.. all.Select(Casts.Integer)]).Select(Casts.Text))
                )
                {
                    IsVariadic = true,
                }
            );
    }

    private static void AddIntegers(FunctionSet sprig) =>
        sprig
            .Add("atoi", static (string text) => (nint)Atoi(text))
            .Add("int", static (object? value) => (nint)Casts.Integer(value))
            .Add("int64", static (object? value) => Casts.Integer(value))
            .Add("toDecimal", static (object? value) => Octal(Casts.Text(value)))
            .Add("add", static (object?[] values) => Fold("add", 0L, values))
            .Add("add1", static (object? value) => Fold("add", value, [1L]))
            .Add("sub", static (object? left, object? right) => Fold("subtract", left, [right]))
            .Add("mul", static (object? first, object?[] others) => Fold("multiply", first, others))
            .Add("div", static (object? left, object? right) => Fold("divide", left, [right]))
            .Add("mod", static (object? left, object? right) => Fold("modulo", left, [right]))
            .Add("min", static (object? first, object?[] others) => Fold("minimum", first, others))
            .Add("max", static (object? first, object?[] others) => Fold("maximum", first, others))
            .Alias("max", "biggest");

    private static void AddReals(FunctionSet sprig) =>
        sprig
            .Add("float64", static (object? value) => Casts.Real(value))
            .Add("addf", static (object?[] values) => Fold(0L, values, static (a, b) => a.Plus(b)))
            .Add("add1f", static (object? value) => Fold(value, [1L], static (a, b) => a.Plus(b)))
            .Add("subf", static (object? first, object?[] others) => Fold(first, others, static (a, b) => a.Minus(b)))
            .Add("mulf", static (object? first, object?[] others) => Fold(first, others, static (a, b) => a.Times(b)))
            .Add("divf", static (object? first, object?[] others) => Fold(first, others, static (a, b) => a.Over(b)))
            .Add(
                "maxf",
                static (object? first, object?[] others) =>
                    others.Select(Casts.Real).Aggregate(Casts.Real(first), Math.Max)
            )
            .Add(
                "minf",
                static (object? first, object?[] others) =>
                    others.Select(Casts.Real).Aggregate(Casts.Real(first), Math.Min)
            )
            .Add("ceil", static (object? value) => Math.Ceiling(Casts.Real(value)))
            .Add("floor", static (object? value) => Math.Floor(Casts.Real(value)))
            .Add(
                new TemplateFunction(
                    "round",
                    [GoType.Any, GoType.Int, GoType.Float64],
                    static (_, all) => Round([.. all.Select(Casts.Real)])
                )
                {
                    IsVariadic = true,
                }
            );

    private static long Atoi(string text) =>
        GoNumber.ParseDecimal(text, out var value) != GoNumberFault.Range ? value
        : text.StartsWith('-') ? long.MinValue
        : long.MaxValue;

    private static long Octal(string text) =>
        GoNumber.ParseInteger(text.Insert(text is ['+' or '-', ..] ? 1 : 0, "0o"), out var value) == GoNumberFault.None
            ? value
            : 0;

    private static long Fold(string operation, object? first, object?[] others) =>
        others.Aggregate(
            Casts.Integer(first),
            (left, right) => Arithmetic.Compute(operation, left, Casts.Integer(right))
        );

    private static double Fold(
        object? first,
        object?[] others,
        Func<ExactDecimal, ExactDecimal, ExactDecimal> operation
    ) => others.Prepend(first).Select(Casts.Real).Select(ExactDecimal.FromDouble).Aggregate(operation).ToDouble();

    /// <summary>
    /// Rounds a number. The arguments are the value, the number of decimal places, and optionally the threshold for
    /// rounding up (default 0.5). As in Sprig, a negative value is rounded down for any positive threshold.
    /// </summary>
    private static double Round(double[] arguments)
    {
        var scale = Math.Pow(10, arguments[1]);
        var scaled = arguments[0] * scale;
        var goesUp = scaled - Math.Truncate(scaled) >= (arguments.Length > 2 ? arguments[2] : 0.5);
        return (goesUp ? Math.Ceiling(scaled) : Math.Floor(scaled)) / scale;
    }

    /// <summary>As the command <c>seq</c>, but it counts down if the end is below the beginning.</summary>
    private static object?[] Sequence(long[] bounds) =>
        bounds switch
        {
            [var last] => Sequence([1, last]),
            [var first, var last] => Sequence([first, last < first ? -1 : 1, last]),
            [var first, var step, var last] => Steps(first, (Int128)last + (last < first ? -1 : 1), step),
            _ => [],
        };

    private static object?[] Steps(Int128 begin, Int128 end, Int128 step)
    {
        var count =
            Int128.Sign(end - begin) * Int128.Sign(step) > 0 ? ((end - begin - Int128.Sign(step)) / step) + 1 : 0;
        return count > ValueWalk.ValuesMax
            ? throw ValueWalk.TooLarge()
            : [.. Enumerable.Range(0, (int)count).Select(at => (object)(nint)(begin + (at * step)))];
    }
}
