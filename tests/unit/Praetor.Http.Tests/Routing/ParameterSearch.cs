using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;

namespace Praetor.Http.Tests.Routing;

/// <summary>
/// Finds the query parameters that a handler can read, without running it. The search follows the calls in the compiled
/// code of Praetor.Http, and collects the constant names that are passed to <see cref="QueryParameters"/>. It follows
/// every branch, and does not see a name in a variable.
/// </summary>
internal static class ParameterSearch
{
    private const BindingFlags Members = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly Dictionary<short, OpCode> Codes = typeof(OpCodes)
        .GetFields()
        .Select(static it => it.GetValue(null))
        .OfType<OpCode>()
        .ToDictionary(static it => it.Value);

    /// <param name="handler">The handler of a route.</param>
    /// <param name="isSkipped">Selects the methods that the search does not enter.</param>
    public static SortedSet<string> Run(ApiHandler handler, Func<MethodBase, bool> isSkipped)
    {
        var names = new SortedSet<string>(StringComparer.Ordinal);
        var seen = new HashSet<MethodBase>();
        var pending = new Stack<MethodBase>(ListWrapped(handler, []));
        while (pending.TryPop(out var method))
        {
            if (method.Module != typeof(Route).Module || isSkipped(method) || !seen.Add(method))
            {
                continue;
            }

            // The compiler moves the body of an async method or an iterator into a class of its own.
            var machine = method.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType;
            foreach (var (called, argument) in ListCalls(machine?.GetMethod("MoveNext", Members) ?? method))
            {
                if (called.DeclaringType == typeof(QueryParameters) && argument is not null)
                {
                    names.Add(argument);
                }

                pending.Push(called);
            }
        }

        return names;
    }

    /// <summary>Lists the method of a handler, and the methods of the handlers that its closure has captured.</summary>
    private static IEnumerable<MethodBase> ListWrapped(object? value, HashSet<object> closures) =>
        value switch
        {
            Route route => ListWrapped(route.Handler, closures),
            Delegate handler => ListWrapped(handler.Target, closures).Prepend(handler.Method),
            not null when value.GetType().IsDefined(typeof(CompilerGeneratedAttribute)) && closures.Add(value) => value
                .GetType()
                .GetFields(Members)
                .SelectMany(it => ListWrapped(it.GetValue(value), closures)),
            _ => [],
        };

    /// <summary>Lists the methods that a method uses, each with its last argument if that is a constant.</summary>
    private static IEnumerable<(MethodBase Called, string? Argument)> ListCalls(MethodBase method)
    {
        var body = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        var typeArguments = method.DeclaringType?.GetGenericArguments();
        var methodArguments = method.IsGenericMethod ? method.GetGenericArguments() : null;
        string? text = null;
        for (var at = 0; at < body.Length; )
        {
            // ECMA-335, section III.1.2: the instructions with two bytes start with 0xFE.
            var code = Codes[body[at] == 0xFE ? (short)(0xFE00 | body[at + 1]) : body[at]];
            at += code.Size;
            var operand = at + 4 <= body.Length ? BitConverter.ToInt32(body, at) : 0;
            if (
                code.OperandType == OperandType.InlineMethod
                && method.Module.ResolveMethod(operand, typeArguments, methodArguments) is { } called
            )
            {
                yield return (called, text);
            }

            text = code == OpCodes.Ldstr ? method.Module.ResolveString(operand) : null;
            at += code.OperandType switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + (4 * operand),
                _ => 4,
            };
        }
    }
}
