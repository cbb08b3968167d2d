using Praetor.Templates.Functions;

namespace Praetor.Templates.Syntax;

/// <summary>A part of a template's body: text, or one action with the body that it encloses.</summary>
internal abstract record Node
{
    private Node() { }

    public sealed record Text(string Value, Extent At) : Node;

    /// <summary>Prints the pipeline's value, unless the pipeline sets a variable.</summary>
    public sealed record Action(Pipeline Pipeline) : Node;

    /// <summary>
    /// An <c>if</c> or <c>with</c> action with its <c>else if</c> or <c>else with</c> branches. The first branch whose
    /// condition is true runs.
    /// </summary>
    public sealed record Choice(bool SetsDot, (Pipeline Condition, Node[] Body)[] Branches, Node[] Otherwise) : Node;

    public sealed record Range(Pipeline Pipeline, Node[] Body, Node[] Otherwise) : Node;

    /// <summary>A call of a named template by a <c>template</c> or <c>block</c> action.</summary>
    public sealed record Invocation(string Name, Pipeline? Dot, Extent At) : Node;

    /// <summary><c>break</c> or <c>continue</c>.</summary>
    public sealed record Jump(bool EndsLoop) : Node;
}

/// <summary>Commands, each of which gets the value of the one before it as its last argument.</summary>
/// <param name="Variables">The variables that receive the value. Only a <c>range</c> can have two.</param>
/// <param name="Assigns">True for <c>=</c>, false for <c>:=</c>.</param>
/// <param name="Commands">At least one.</param>
internal sealed record Pipeline(string[] Variables, bool Assigns, Command[] Commands);

/// <summary>An operand with the arguments that follow it.</summary>
internal sealed record Command(Operand First, Operand[] Arguments, Extent At);

/// <summary>A term of a command, including any field accesses that follow it.</summary>
internal abstract record Operand(Extent At)
{
    /// <summary>A string, a truth value or a <see cref="NumberLiteral"/>.</summary>
    public sealed record Literal(object Value, Extent At) : Operand(At);

    public sealed record Nil(Extent At) : Operand(At);

    public sealed record Dot(Extent At) : Operand(At);

    public sealed record Variable(string Name, Extent At) : Operand(At);

    public sealed record Function(TemplateFunction Target, Extent At) : Operand(At);

    public sealed record Parenthesized(Pipeline Pipeline, Extent At) : Operand(At);

    /// <summary>A chain of one or more field, key or method names, such as <c>$a.B.C</c>.</summary>
    public sealed record Selection(Operand Receiver, string[] Names, Extent At) : Operand(At);
}
