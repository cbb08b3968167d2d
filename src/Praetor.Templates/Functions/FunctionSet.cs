using System.Diagnostics;
using Praetor.Templates.Values;

namespace Praetor.Templates.Functions;

/// <summary>
/// Functions by name: those that a template may call, or the methods of a type. It is filled before it is used; a later
/// function replaces an earlier one of the same name.
/// </summary>
/// <remarks>
/// The Go types of a lambda's parameters follow from their C# types: the scalars of <see cref="GoValues"/>;
/// <c>object?</c> for any value; <c>IReadOnlyList&lt;string&gt;</c> for <c>[]string</c>; <see cref="GoList"/> for
/// <c>[]interface {}</c>; <see cref="GoMap"/> for <c>map[string]interface {}</c>; and, as the last one,
/// <c>string[]</c>, <c>GoMap[]</c> or <c>object?[]</c> for any number of arguments. A first parameter that is a
/// <see cref="CancellationToken"/> gets the token of the execution, and is no parameter in templates. A function with
/// other types is added as a <see cref="TemplateFunction"/>.
/// </remarks>
public sealed class FunctionSet
{
    private readonly SortedDictionary<string, TemplateFunction> _functions = new(StringComparer.Ordinal);

    /// <summary>All functions, in the order of their names.</summary>
    public IEnumerable<TemplateFunction> All => _functions.Values;

    /// <summary>Null if there is no function of that name.</summary>
    public TemplateFunction? Find(string name) => _functions.GetValueOrDefault(name);

    /// <summary>Adds a function, and returns this set.</summary>
    public FunctionSet Add(TemplateFunction function)
    {
        _functions[function.Name] = function;
        return this;
    }

    /// <summary>Adds a function without parameters, and returns this set.</summary>
    public FunctionSet Add(string name, Func<object?> body) => Add(name, [], _ => body());

    /// <summary>Adds a function with one parameter, and returns this set.</summary>
    public FunctionSet Add<T1>(string name, Func<T1, object?> body) =>
        Add(name, [typeof(T1)], all => body(Read<T1>(all, 0)));

    /// <summary>Adds a function with two parameters, and returns this set.</summary>
    public FunctionSet Add<T1, T2>(string name, Func<T1, T2, object?> body) =>
        Add(name, [typeof(T1), typeof(T2)], all => body(Read<T1>(all, 0), Read<T2>(all, 1)));

    /// <summary>Adds a function with three parameters, and returns this set.</summary>
    public FunctionSet Add<T1, T2, T3>(string name, Func<T1, T2, T3, object?> body) =>
        Add(
            name,
            [typeof(T1), typeof(T2), typeof(T3)],
            all => body(Read<T1>(all, 0), Read<T2>(all, 1), Read<T3>(all, 2))
        );

    /// <summary>Adds a function with four parameters, and returns this set.</summary>
    public FunctionSet Add<T1, T2, T3, T4>(string name, Func<T1, T2, T3, T4, object?> body) =>
        Add(
            name,
            [typeof(T1), typeof(T2), typeof(T3), typeof(T4)],
            all => body(Read<T1>(all, 0), Read<T2>(all, 1), Read<T3>(all, 2), Read<T4>(all, 3))
        );

    private FunctionSet Add(string name, Type[] parameters, Func<object?[], object?> body)
    {
        var takesToken = parameters.FirstOrDefault() == typeof(CancellationToken);
        return Add(
            new TemplateFunction(
                name,
                [.. parameters.Skip(takesToken ? 1 : 0).Select(ToGoType)],
                (run, arguments) => body(takesToken ? [run.Cancellation, .. arguments] : arguments)
            )
            {
                IsVariadic = parameters is [.., { IsArray: true }],
            }
        );
    }

    private static GoType ToGoType(Type type)
    {
        if (type == typeof(string) || type == typeof(string[]))
        {
            return GoType.String;
        }

        if (type == typeof(object) || type == typeof(object[]))
        {
            return GoType.Any;
        }

        if (type == typeof(bool))
        {
            return GoType.Bool;
        }

        if (type == typeof(nint))
        {
            return GoType.Int;
        }

        if (type == typeof(long))
        {
            return GoType.Int64;
        }

        if (type == typeof(double))
        {
            return GoType.Float64;
        }

        if (type == typeof(IReadOnlyList<string>))
        {
            return GoType.StringList;
        }

        if (type == typeof(GoList))
        {
            return GoType.AnyList;
        }

        if (type == typeof(GoMap) || type == typeof(GoMap[]))
        {
            return GoType.AnyMap;
        }

        throw new UnreachableException($"A parameter of the type {type} has no Go type.");
    }

    // The execution has checked the types, so only an argument of any type can be null.
    private static T Read<T>(object?[] arguments, int at)
    {
        if (typeof(T) == typeof(object[]))
        {
            return (T)(object)arguments[at..];
        }

        if (typeof(T) == typeof(string[]))
        {
            return (T)(object)arguments[at..].Cast<string>().ToArray();
        }

        if (typeof(T) == typeof(GoMap[]))
        {
            return (T)(object)arguments[at..].Cast<GoMap>().ToArray();
        }

        if (typeof(T) == typeof(IReadOnlyList<string>))
        {
            return (T)(object)((GoList)arguments[at]!).Items.Cast<string>().ToArray();
        }

        return (T)arguments[at]!;
    }
}
