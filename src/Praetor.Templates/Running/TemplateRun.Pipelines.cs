using Praetor.Foundation.Text;
using Praetor.Templates.Syntax;
using Praetor.Templates.Values;

namespace Praetor.Templates.Running;

// The values of pipelines, operands and fields.
public sealed partial class TemplateRun
{
    private object? Evaluate(Pipeline pipeline, object? dot)
    {
        Descend();
        object? value = null;
        for (var stage = 0; stage < pipeline.Commands.Length; stage++)
        {
            var command = pipeline.Commands[stage];
            value = Evaluate(command.First, dot, new Arguments(command.Arguments, stage > 0, value, command.At));
        }

        foreach (var name in pipeline.Variables)
        {
            if (pipeline.Assigns)
            {
                Assign(name, value);
            }
            else
            {
                _variables.Add((name, value));
            }
        }

        _depth--;
        return value;
    }

    private object? Evaluate(Operand operand, object? dot, Arguments arguments)
    {
        _at = operand.At;
        return operand switch
        {
            Operand.Function function => Call(function.Target, null, dot, arguments),
            Operand.Selection selection => Select(selection, dot, arguments),
            _ when arguments.Count > 0 => throw new TemplateException(
                $"can't give argument to non-function {_template.Source.GetText(operand.At)}"
            ),
            Operand.Dot => dot,
            Operand.Variable variable => _variables[IndexOf(variable.Name)].Value,
            Operand.Parenthesized inner => Evaluate(inner.Pipeline, dot),
            Operand.Literal literal => ConvertLiteral(literal, GoType.Any),
            _ => throw new TemplateException("nil is not a command"),
        };
    }

    /// <summary>Evaluates a chain such as <c>.A.B.C</c>. Only the last name receives the arguments.</summary>
    private object? Select(Operand.Selection selection, object? dot, Arguments arguments)
    {
        var value = selection.Receiver switch
        {
            Operand.Dot => dot,
            Operand.Variable variable => _variables[IndexOf(variable.Name)].Value,
            var other => Evaluate(other, dot, Arguments.None(other.At)),
        };
        // As in Go, a nil that a function returns has the type interface {}, unless the call is in parentheses.
        var isOfAnyType = value is null && selection.Receiver is Operand.Function;
        for (var at = 0; at < selection.Names.Length; at++)
        {
            var name = selection.Names[at];
            if (value is null)
            {
                if (isOfAnyType)
                {
                    throw new TemplateException($"nil pointer evaluating {GoType.Any}.{name}");
                }

                if (_template.Options.MissingKey == MissingKey.Error)
                {
                    throw new TemplateException($"nil data; no entry for key {GoQuote.Quote(name)}");
                }

                return null;
            }

            var given = (at == selection.Names.Length - 1 ? arguments : Arguments.None(default)) with
            {
                At = selection.At,
            };
            var (receiver, type) = (value, GoValues.GetGoType(value));
            (value, isOfAnyType) = type.Methods?.Find(name) is { } method
                ? (Call(method, receiver, dot, given), false)
                : ReadMember(receiver, isOfAnyType ? GoType.Any : type, name, hasArguments: given.Count > 0);
        }

        return value;
    }

    /// <summary>
    /// Returns a struct field or map entry, and whether error messages show its type as <c>interface {}</c>.
    /// </summary>
    private (object? Value, bool IsOfAnyType) ReadMember(
        object receiver,
        GoType declared,
        string name,
        bool hasArguments
    ) =>
        receiver switch
        {
            GoStruct record when record.TryGet(name, out var field) => hasArguments
                ? throw new TemplateException($"{name} has arguments but cannot be invoked as function")
                : (field, field is null),
            GoStruct { IsNil: true } record when record.Type.Fields.Any(it => it.Name == name) =>
                throw new TemplateException($"nil pointer evaluating {declared}.{name}"),
            GoMap { Type.Key: { } key } map when key.Accepts(GoType.String) => hasArguments
                ? throw new TemplateException($"{name} is not a method but has arguments")
                : ReadEntry(map, name),
            _ => throw new TemplateException($"can't evaluate field {name} in type {declared}"),
        };

    private (object? Value, bool IsOfAnyType) ReadEntry(GoMap map, string key)
    {
        var isOfAnyType = map.Type.Element == GoType.Any;
        return map.Entries.TryGetValue(key, out var value)
            ? (value, isOfAnyType)
            : _template.Options.MissingKey switch
            {
                MissingKey.NoValue => (null, false),
                MissingKey.Zero => (map.Type.Element?.Zero, isOfAnyType),
                _ => throw new TemplateException($"map has no entry for key {GoQuote.Quote(key)}"),
            };
    }

    /// <summary>The arguments of a command, not yet evaluated.</summary>
    /// <param name="Written">The arguments that are written after the function.</param>
    /// <param name="IsPiped">Whether another command precedes this one in the pipeline.</param>
    /// <param name="Piped">That command's value, which is the last argument.</param>
    /// <param name="At">The source range that is reported if the function fails.</param>
    private readonly record struct Arguments(Operand[] Written, bool IsPiped, object? Piped, Extent At)
    {
        public int Count => Written.Length + (IsPiped ? 1 : 0);

        public static Arguments None(Extent at) => new([], IsPiped: false, null, at);
    }
}
