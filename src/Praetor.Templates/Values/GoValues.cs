using System.Diagnostics;
using Praetor.Foundation.Text;

namespace Praetor.Templates.Values;

/// <summary>
/// The operations that apply to all template values. A value is null (nil, or no value), a <c>bool</c>, <c>nint</c>,
/// <c>long</c>, <c>byte</c>, <c>ulong</c>, <c>double</c> or <c>string</c>, or a <see cref="GoObject"/>. Go's <c>int</c>
/// is represented by <c>nint</c>. A C# <c>int</c> is not a valid value.
/// </summary>
public static class GoValues
{
    /// <summary>
    /// The maximum number of characters in an output or in one string. A proxy's configuration file for 10,000 services
    /// needs a tenth of this limit. A function whose result can be far larger than its arguments calls
    /// <see cref="CheckLength"/> before it allocates the result.
    /// </summary>
    public const int LengthMax = 64 * 1024 * 1024;

    /// <summary>
    /// Orders the keys of a map by value. Keys of different types are ordered by the names of their types.
    /// </summary>
    public static readonly IComparer<object> KeyOrder = Comparer<object>.Create(CompareKeys);

    /// <summary>Returns the Go type of a value that is not null.</summary>
    public static GoType GetGoType(object value) =>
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

    /// <summary>Creates a list of the type <c>[]string</c>.</summary>
    public static GoList ToList(IEnumerable<string> strings) => new(GoType.StringList, [.. strings]);

    /// <summary>Returns the number, string or boolean inside a named type. Returns any other value unchanged.</summary>
    public static object? ToScalar(object? value) =>
        value is GoNamed { Type.Underlying: not null } named ? named.Value : value;

    /// <summary>Returns the value of an integer of any type, or null if the value is not an integer.</summary>
    public static Int128? ToInteger(object? value) =>
        ToScalar(value) switch
        {
            nint number => number,
            long number => number,
            byte number => number,
            ulong number => number,
            _ => null,
        };

    /// <summary>Evaluates a value as <c>if</c> does. False, zero, nil and values of length 0 are false.</summary>
    public static bool IsTrue(object? value) =>
        ToScalar(value) switch
        {
            null => false,
            bool truth => truth,
            string text => text.Length > 0,
            double number => number != 0,
            GoList list => list.Items.Count > 0,
            GoMap map => map.Entries.Count > 0,
            GoObject other => !other.IsNil,
            var number => ToInteger(number) != 0,
        };

    /// <summary>Rejects a string or list that is longer than <see cref="LengthMax"/>.</summary>
    /// <exception cref="TemplateException">The length exceeds the limit.</exception>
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

        if (string.CompareOrdinal(GetGoType(left).Name, GetGoType(right).Name) is not 0 and var byType)
        {
            return byType;
        }

        return (ToScalar(left), ToScalar(right)) switch
        {
            (string one, string other) => GoString.Compare(one, other),
            (IComparable one, var other) => one.CompareTo(other),
            _ => throw new TemplateException($"hash of unhashable type {GetGoType(left)}"),
        };
    }
}
