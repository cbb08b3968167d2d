using System.Text;
using Praetor.Foundation.Text;
using Praetor.Templates.Printing;
using Praetor.Templates.Syntax;
using Praetor.Templates.Values;

namespace Praetor.Templates.Running;

/// <summary>
/// One execution of a template, with its output and variables. Functions receive it so that they can execute other
/// templates and observe cancellation.
/// </summary>
public sealed partial class TemplateRun
{
    // The maximum combined nesting of bodies, parentheses and template calls. It allows a template to recurse several
    // hundred levels. Go allows 100,000 calls because its stacks grow. This limit fits the 1.5 MB stack of a thread on
    // musl.
    private const int DepthMax = 1000;

    private readonly Template _template;
    private List<(string Name, object? Value)> _variables = [];
    private StringBuilder _output = new();
    private string _name;
    private int _depth;
    private long _steps;

    // The expression whose evaluation started most recently. Error messages quote it, as in Go.
    private Extent _at;

    internal TemplateRun(Template template, CancellationToken cancellationToken) =>
        (_template, _name, Cancellation) = (template, template.Options.Name, cancellationToken);

    private enum Flow
    {
        Next,
        Break,
        Continue,
    }

    /// <summary>Cancels the execution. A function that can run for a long time must check this token.</summary>
    public CancellationToken Cancellation { get; }

    /// <summary>
    /// Executes a defined template and returns its output, without adding it to this execution's output. Returns null
    /// if there is no such template.
    /// </summary>
    /// <exception cref="TemplateException">An action failed, or a limit was exceeded.</exception>
    public string? Render(string name, object? dot)
    {
        if (!_template.Definitions.TryGetValue(name, out var body))
        {
            return null;
        }

        var outer = _output;
        _output = new StringBuilder();
        RunTemplate(name, body, dot);
        (var rendered, _output) = (_output.ToString(), outer);
        return rendered;
    }

    internal string Execute(object? dot)
    {
        try
        {
            RunTemplate(_name, _template.Definitions[_name], dot);
            return _output.ToString();
        }
        catch (TemplateException failure) when (failure.Place is null)
        {
            throw _template.Source.RunError(_at, _name, failure.Message);
        }
    }

    private void RunTemplate(string name, Node[] body, object? dot)
    {
        var outer = (_name, _variables);
        (_name, _variables) = (name, [("$", dot)]);
        Run(body, dot);
        (_name, _variables) = outer;
    }

    private Flow Run(Node[] body, object? dot)
    {
        Descend();
        var flow = Flow.Next;
        for (var at = 0; at < body.Length && flow == Flow.Next; at++)
        {
            flow = Run(body[at], dot);
        }

        _depth--;
        return flow;
    }

    private Flow Run(Node node, object? dot)
    {
        switch (node)
        {
            case Node.Text text:
                Write(text.Value);
                break;
            case Node.Action { Pipeline: var pipeline }:
                var value = Evaluate(pipeline, dot);
                Write(pipeline.Variables.Length == 0 ? GoFormat.ToText(value) : "");
                break;
            case Node.Invocation invocation:
                Invoke(invocation, dot);
                break;
            case Node.Jump jump:
                return jump.EndsLoop ? Flow.Break : Flow.Continue;
            default:
                var declared = _variables.Count;
                var flow = node is Node.Choice choice ? Choose(choice, dot) : Repeat((Node.Range)node, dot);
                EndVariables(declared);
                return flow;
        }

        return Flow.Next;
    }

    private void Invoke(Node.Invocation invocation, object? dot)
    {
        _at = invocation.At;
        if (!_template.Definitions.TryGetValue(invocation.Name, out var body))
        {
            throw new TemplateException($"template {GoQuote.Quote(invocation.Name)} not defined");
        }

        RunTemplate(invocation.Name, body, invocation.Dot is null ? null : Evaluate(invocation.Dot, dot));
    }

    private Flow Choose(Node.Choice choice, object? dot)
    {
        foreach (var (condition, body) in choice.Branches)
        {
            var value = Evaluate(condition, dot);
            if (GoValues.IsTrue(value))
            {
                return Run(body, choice.SetsDot ? value : dot);
            }
        }

        return Run(choice.Otherwise, dot);
    }

    private Flow Repeat(Node.Range range, object? dot)
    {
        var names = range.Pipeline.Variables;
        var items = EnumerateItems(Evaluate(range.Pipeline, dot), hasKey: names.Length > 1);
        var (declared, isEmpty) = (_variables.Count, true);
        foreach (var (key, item) in items)
        {
            isEmpty = false;
            for (var at = 0; at < names.Length; at++)
            {
                Assign(names[at], at == names.Length - 1 ? item : key);
            }

            var flow = Run(range.Body, item);
            EndVariables(declared);
            if (flow == Flow.Break)
            {
                break;
            }
        }

        // As in Go, a break in the body after "else" ends this loop and not the one around it.
        return isEmpty && Run(range.Otherwise, dot) == Flow.Continue ? Flow.Continue : Flow.Next;
    }

    private static IEnumerable<(object? Key, object? Item)> EnumerateItems(object? value, bool hasKey) =>
        value switch
        {
            null => [],
            GoList list => Numbered(list.Items),
            GoChannel channel => Numbered(channel.Receive()),
            // A copy: the body may change the map.
            GoMap map => [.. map.Entries.Select(static entry => ((object?)entry.Key, entry.Value))],
            _ when GoValues.ToInteger(value) is not { } => throw new TemplateException(
                $"range can't iterate over {GoFormat.ToText(value)}"
            ),
            _ when hasKey => throw new TemplateException(
                $"can't use {GoFormat.ToText(value)} to iterate over more than one variable"
            ),
            _ => CountTo(value),
        };

    private static IEnumerable<(object?, object?)> Numbered(IEnumerable<object?> items) =>
        items.Select(static (item, index) => ((object?)(nint)index, item));

    private static IEnumerable<(object?, object?)> CountTo(object end)
    {
        for (Int128 number = 0; number < GoValues.ToInteger(end); number++)
        {
            yield return (null, GoValues.GetGoType(end).FromInteger(number));
        }
    }

    private void Assign(string name, object? value) => _variables[IndexOf(name)] = (name, value);

    private int IndexOf(string variable)
    {
        for (var at = _variables.Count - 1; at >= 0; at--)
        {
            if (_variables[at].Name == variable)
            {
                return at;
            }
        }

        throw new TemplateException($"undefined variable: {variable}");
    }

    private void EndVariables(int kept) => _variables.RemoveRange(kept, _variables.Count - kept);

    private void Write(string text)
    {
        GoValues.CheckLength((long)_output.Length + text.Length);
        _output.Append(text);
    }

    private void Descend()
    {
        Cancellation.ThrowIfCancellationRequested();
        if (++_steps > _template.Options.StepsMax)
        {
            throw new TemplateException($"exceeded maximum number of steps ({_template.Options.StepsMax})");
        }

        if (++_depth > DepthMax)
        {
            throw new TemplateException($"exceeded maximum template depth ({DepthMax})");
        }
    }
}
