using Praetor.Foundation.Text;
using Praetor.Templates.Functions;

namespace Praetor.Templates.Syntax;

// Parses the pipeline inside one action.
internal sealed partial class Parser
{
    private bool IsAtOperand =>
        Next.Kind
            is TokenKind.Identifier
                or TokenKind.Field
                or TokenKind.Variable
                or TokenKind.Dot
                or TokenKind.LeftParen
        || Next.Kind is TokenKind.String or TokenKind.Character or TokenKind.Number
        || Next.Is("nil");

    /// <summary>Reads a pipeline and the token that ends it.</summary>
    /// <param name="context">Names the action in errors.</param>
    /// <param name="end">A delimiter or a parenthesis.</param>
    private Pipeline ReadPipeline(string context, TokenKind end)
    {
        var (variables, assigns) = ReadVariables(context);
        List<Command> commands = [];
        while (Next.Kind != end)
        {
            commands.Add(IsAtOperand ? ReadCommand() : throw Unexpected(Take(), context));
            if (!TryTake("|") && Next.Kind is not (TokenKind.RightDelimiter or TokenKind.RightParen))
            {
                throw Unexpected(Take(), "operand");
            }
        }

        Take();
        if (commands.Count == 0)
        {
            throw Error($"missing value for {context}");
        }

        return
            commands.FindIndex(1, static it => it.First is Operand.Literal or Operand.Nil or Operand.Dot)
                is > 0
                    and var stage
            ? throw Error($"non executable command in pipeline stage {stage + 1}")
            : new Pipeline([.. variables], assigns, [.. commands]);
    }

    /// <summary>Reads <c>$a :=</c>, <c>$a =</c> or <c>$a, $b :=</c>, if one of them is next.</summary>
    private (List<string> Variables, bool Assigns) ReadVariables(string context)
    {
        List<string> variables = [];
        while (
            Next.Kind == TokenKind.Variable
            && _tokens[_next + 1] is { Kind: TokenKind.Symbol, Text: ":=" or "=" or "," }
        )
        {
            variables.Add(Take().Text);
            _variables.Add(variables[^1]);
            if (Take().Text is not "," and var symbol)
            {
                return (variables, symbol == "=");
            }

            if (context != "range" || variables.Count > 1)
            {
                throw Error($"too many declarations in {context}");
            }

            if (Next.Kind is not (TokenKind.Variable or TokenKind.RightDelimiter))
            {
                throw Error("range can only initialize variables");
            }
        }

        return (variables, false);
    }

    private Command ReadCommand()
    {
        var start = Next.Start;
        var first = ReadOperand();
        List<Operand> arguments = [];
        while (Next.FollowsSpace && IsAtOperand)
        {
            arguments.Add(ReadOperand());
        }

        return new Command(first, [.. arguments], new Extent(start, _tokens[_next - 1].Extent.End, start));
    }

    private Operand ReadOperand()
    {
        var token = Take();
        List<string> names = token.Kind == TokenKind.Field ? [token.Text[1..]] : [];
        var receiver = ParseTerm(token);
        var position = IsAtField() ? Next.Start : token.Start;
        if (IsAtField() && names.Count == 0 && receiver is Operand.Literal or Operand.Nil or Operand.Dot)
        {
            throw Error($"unexpected . after term {GoQuote.Quote(token.Text)}");
        }

        while (IsAtField())
        {
            names.Add(Take().Text[1..]);
        }

        return names.Count == 0
            ? receiver
            : new Operand.Selection(
                receiver,
                [.. names],
                new Extent(token.Start, _tokens[_next - 1].Extent.End, position)
            );

        bool IsAtField() => Next is { Kind: TokenKind.Field, FollowsSpace: false };
    }

    private Operand ParseTerm(Token token) =>
        token.Kind switch
        {
            TokenKind.Dot or TokenKind.Field => new Operand.Dot(token.Extent),
            TokenKind.Keyword => new Operand.Nil(token.Extent),
            TokenKind.Identifier when token.Text is "true" or "false" => new Operand.Literal(
                token.Text == "true",
                token.Extent
            ),
            TokenKind.Identifier => new Operand.Function(ResolveFunction(token.Text), token.Extent),
            TokenKind.Variable => _variables.Contains(token.Text)
                ? new Operand.Variable(token.Text, token.Extent)
                : throw Error($"undefined variable {GoQuote.Quote(token.Text)}"),
            TokenKind.LeftParen => ReadParenthesized(),
            TokenKind.String => new Operand.Literal(ParseString(token), token.Extent),
            _ => new Operand.Literal(ParseNumber(token), token.Extent),
        };

    private Operand.Parenthesized ReadParenthesized()
    {
        var start = Next.Start;
        var pipeline = Nested(() => ReadPipeline("parenthesized pipeline", TokenKind.RightParen));
        return new Operand.Parenthesized(pipeline, new Extent(start, _tokens[_next - 1].Start, start));
    }

    private TemplateFunction ResolveFunction(string name) =>
        functions.Find(name) ?? Builtins.All.Find(name) ?? throw Error($"function {GoQuote.Quote(name)} not defined");

    private string ParseString(Token literal) =>
        GoLiteral.ReadBytes(literal.Text) is { } bytes ? GoString.FromBytes(bytes) : throw Error("invalid syntax");

    private NumberLiteral ParseNumber(Token literal) =>
        literal.Kind == TokenKind.Character
            ? NumberLiteral.ParseCharacter(literal.Text) ?? throw Error($"malformed character constant: {literal.Text}")
            : NumberLiteral.ParseNumber(literal.Text, out var cause) ?? throw Error(cause);
}
