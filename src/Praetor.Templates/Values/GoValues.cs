using System.Diagnostics;
using Praetor.Foundation.Text;

namespace Praetor.Templates.Values;

/// <summary>
/// What holds for all values of templates. A value is null (nil, or no value), a <c>bool</c>, <c>nint</c>, <c>long</c>,
/// <c>byte</c>, <c>ulong</c>, <c>double</c> or <c>string</c>, or a <see cref="GoObject"/>. Go's <c>int</c> is
/// <c>nint</c>; a C# <c>int</c> is no value.
/// </summary>
public static class GoValues
{
    /// <summary>
    /// The characters of an output or of one string. Files of proxies for 10,000 services take a tenth of it. A
    /// function that can make far more than it was given calls <see cref="CheckLength"/> before it allocates.
    /// </summary>
    public const int LengthMax = 64 * 1024 * 1024;

    /// <summary>The order of the keys of a map: by value, and keys of different types by the names of those.</summary>
    public static readonly IComparer<object> KeyOrder = Comparer<object>.Create(CompareKeys);

    /// <summary>The Go type of a value that is not null.</summary>
    public static GoType TypeOf(object value) =>
        value switch
        {
            string => GoType.String,
            GoObject typed => typed.Type,
            bool => GoType.Bool,
            nint => GoType.Int,
            long => GoType.Int64,
            byte => GoType.Uint8,
            ulong => GoType.Uint64,
            double => GoType.Float64,
            _ => throw new UnreachableException($"A {value.GetType()} is no value of templates."),
        };

    /// <summary>A list of the type <c>[]string</c>.</summary>
    public static GoList ListOf(IEnumerable<string> strings) => new(GoType.StringList, [.. strings]);

    /// <summary>The number, string or truth value inside a named type; any other value as it is.</summary>
    public static object? ScalarOf(object? value) =>
        value is GoNamed { Type.Underlying: not null } named ? named.Value : value;

    /// <summary>The value of an integer of any type; null for anything else.</summary>
    public static Int128? IntegerOf(object? value) =>
        ScalarOf(value) switch
        {
            nint number => number,
            long number => number,
            byte number => number,
            ulong number => number,
            _ => null,
        };

    /// <summary>False for false, zero, nil and what has length 0, as <c>if</c> decides.</summary>
    public static bool IsTrue(object? value) =>
        ScalarOf(value) switch
        {
            null => false,
            bool truth => truth,
            string text => text.Length > 0,
            double number => number != 0,
            GoList list => list.Items.Count > 0,
            GoMap map => map.Entries.Count > 0,
            GoObject other => !other.IsNil,
            var number => IntegerOf(number) != 0,
        };

    /// <summary>Refuses a string or list of more than <see cref="LengthMax"/>.</summary>
    /// <exception cref="TemplateException">The length is above the bound.</exception>
    public static void CheckLength(long length)
    {
        if (length > LengthMax)
        {
            throw new TemplateException($"exceeded maximum length ({LengthMax})");
        }
    }

    private static int CompareKeys(object left, object right)
    {
        if (left is string first && right is string second)
        {
            return GoString.Compare(first, second);
        }

        if (string.CompareOrdinal(TypeOf(left).Name, TypeOf(right).Name) is not 0 and var byType)
        {
            return byType;
        }

        return (ScalarOf(left), ScalarOf(right)) switch
        {
            (string one, string other) => GoString.Compare(one, other),
            (IComparable one, var other) => one.CompareTo(other),
            _ => throw new TemplateException($"hash of unhashable type {TypeOf(left)}"),
        };
    }
}
