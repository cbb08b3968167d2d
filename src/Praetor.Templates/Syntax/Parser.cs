using Praetor.Foundation.Text;
using Praetor.Templates.Functions;

namespace Praetor.Templates.Syntax;

/// <summary>
/// Reads the actions of a template and the bodies that they enclose, by recursive descent. Errors have Go's texts.
/// </summary>
internal sealed partial class Parser(SourceText source, FunctionSet functions, TemplateOptions options)
{
    // The maximum combined nesting of bodies and parentheses, which prevents a stack overflow. Handwritten templates
    // have fewer than twenty levels.
    private const int DepthMax = 200;

    private readonly List<Token> _tokens = new Lexer(source.Text, options).Read();
    private readonly Dictionary<string, Node[]> _definitions = new(StringComparer.Ordinal);
    private List<string> _variables = ["$"];
    private bool _isInRange;
    private int _next;
    private int _depth;

    private Token Next => _tokens[_next];

    /// <summary>The body of each template by its name.</summary>
    /// <exception cref="TemplateException">The text is not a valid template.</exception>
    public Dictionary<string, Node[]> Parse()
    {
        var body = ReadBody();
        if (Next.Kind != TokenKind.End)
        {
            var keyword = Take().Text;
            if (keyword == "end" || !(Next.Is("if") || Next.Is("with")))
            {
                TakeRightDelimiter(keyword);
            }

            throw Error($"unexpected {{{{{keyword}}}}}");
        }

        Define(options.Name, body);
        return _definitions;
    }

    /// <summary>Reads up to the end of the text, or up to the keyword of an <c>end</c> or <c>else</c>.</summary>
    private Node[] ReadBody()
    {
        List<Node> body = [];
        while (Next.Kind != TokenKind.End)
        {
            var token = Take();
            if (token.Kind == TokenKind.Text)
            {
                body.Add(new Node.Text(token.Text, token.Extent with { End = token.Start }));
            }
            else if (token.Kind != TokenKind.LeftDelimiter)
            {
                throw Unexpected(token, "input");
            }
            else if (Next.Is("end") || Next.Is("else"))
            {
                break;
            }
            else if (_depth == 0 && TryTake("define"))
            {
                var name = ReadName("define clause");
                TakeRightDelimiter("define clause");
                ReadDefinition(name, "define clause");
            }
            else
            {
                body.Add(ReadAction(token));
            }
        }

        return [.. body];
    }

    private Node ReadAction(Token opening)
    {
        if (TryTake("if"))
        {
            return ReadChoice("if");
        }

        if (TryTake("with"))
        {
            return ReadChoice("with");
        }

        if (TryTake("range"))
        {
            return ReadRange();
        }

        if (Next.Is("template") || Next.Is("block"))
        {
            return ReadInvocation(Take().Text, opening);
        }

        if (Next.Is("break") || Next.Is("continue"))
        {
            return ReadJump(Take().Text);
        }

        return new Node.Action(ReadPipeline("command", TokenKind.RightDelimiter));
    }

    private Node.Choice ReadChoice(string keyword)
    {
        var declared = _variables.Count;
        List<(Pipeline, Node[])> branches = [];
        bool hasElse;
        do
        {
            branches.Add((ReadPipeline(keyword, TokenKind.RightDelimiter), ReadEnclosedBody()));
            hasElse = TryTake("else");
        } while (hasElse && TryTake(keyword));

        return new Node.Choice(SetsDot: keyword == "with", [.. branches], ReadOtherwise(hasElse, declared));
    }

    private Node.Range ReadRange()
    {
        var declared = _variables.Count;
        var pipeline = ReadPipeline("range", TokenKind.RightDelimiter);
        var wasInRange = _isInRange;
        _isInRange = true;
        var body = ReadEnclosedBody();
        _isInRange = wasInRange;
        return new Node.Range(pipeline, body, ReadOtherwise(TryTake("else"), declared));
    }

    /// <summary>
    /// Reads the <c>else</c> body, if any, and the <c>end</c>. Afterwards only the first <paramref name="declared"/>
    /// variables remain in scope.
    /// </summary>
    private Node[] ReadOtherwise(bool hasElse, int declared)
    {
        Node[] otherwise = [];
        if (hasElse)
        {
            TakeRightDelimiter(Next.Is("if") || Next.Is("with") ? "input" : "else");
            otherwise = ReadEnclosedBody();
        }

        TakeEnd("expected end; found {{else}}");
        _variables.RemoveRange(declared, _variables.Count - declared);
        return otherwise;
    }

    private Node.Invocation ReadInvocation(string keyword, Token opening)
    {
        var (context, position) = ($"{keyword} clause", Next.Start);
        var name = ReadName(context);
        Pipeline? dot = null;
        if (keyword == "template" && Next.Kind == TokenKind.RightDelimiter)
        {
            Take();
        }
        else
        {
            dot = ReadPipeline(context, TokenKind.RightDelimiter);
        }

        var closing = _tokens[_next - 1];
        var end = source.Text.IndexOf(closing.Text, closing.Start, StringComparison.Ordinal) + closing.Text.Length;
        if (keyword == "block")
        {
            ReadDefinition(name, context);
        }

        return new Node.Invocation(name, dot, new Extent(opening.Start, end, position));
    }

    private Node.Jump ReadJump(string keyword)
    {
        var action = $"{{{{{keyword}}}}}";
        TakeRightDelimiter(action);
        return _isInRange ? new Node.Jump(EndsLoop: keyword == "break") : throw Error(action + " outside {{range}}");
    }

    /// <summary>A defined template sees neither the variables nor the loops around it.</summary>
    private void ReadDefinition(string name, string context)
    {
        var outer = (_variables, _isInRange);
        (_variables, _isInRange) = (["$"], false);
        var body = ReadEnclosedBody();
        TakeEnd("unexpected {{else}} in " + context);
        (_variables, _isInRange) = outer;
        Define(name, body);
    }

    /// <summary>
    /// Defines a template. A body of only white space never replaces a non-blank definition, and may itself be
    /// redefined.
    /// </summary>
    private void Define(string name, Node[] body)
    {
        if (!_definitions.TryGetValue(name, out var earlier) || IsBlank(earlier))
        {
            _definitions[name] = body;
        }
        else if (!IsBlank(body))
        {
            throw Error($"template: multiple definition of template {GoQuote.Quote(name)}");
        }

        static bool IsBlank(Node[] nodes) =>
            Array.TrueForAll(nodes, static node => node is Node.Text text && string.IsNullOrWhiteSpace(text.Value));
    }

    private Node[] ReadEnclosedBody()
    {
        var body = Nested(ReadBody);
        return Next.Kind == TokenKind.End ? throw source.ParseError(Next.Start, "unexpected EOF") : body;
    }

    private T Nested<T>(Func<T> read)
    {
        var result = ++_depth <= DepthMax ? read() : throw Error($"exceeded maximum depth of nesting ({DepthMax})");
        _depth--;
        return result;
    }

    private string ReadName(string context) =>
        Take() is { Kind: TokenKind.String } name ? ParseString(name) : throw Unexpected(_tokens[_next - 1], context);

    private void TakeEnd(string causeForElse)
    {
        var keyword = Take().Text;
        TakeRightDelimiter(keyword);
        if (keyword != "end")
        {
            throw Error(causeForElse);
        }
    }

    private void TakeRightDelimiter(string context)
    {
        if (Take() is { Kind: not TokenKind.RightDelimiter } other)
        {
            throw Unexpected(other, context);
        }
    }

    private bool TryTake(string keywordOrSymbol)
    {
        var isNext = Next.Is(keywordOrSymbol);
        _next += isNext ? 1 : 0;
        return isNext;
    }

    /// <summary>
    /// Consumes a token, and throws if it is an error token. No bounds check is needed, because the lexer ends every
    /// action with a delimiter or an error token.
    /// </summary>
    private Token Take() =>
        Next.Kind == TokenKind.Error ? throw source.ParseError(Next.Start, Next.Text) : _tokens[_next++];

    private TemplateException Unexpected(Token token, string context) =>
        source.ParseError(token.Start, $"unexpected {token} in {context}");

    /// <summary>The error at the token that was read last.</summary>
    private TemplateException Error(string cause) => source.ParseError(_tokens[Math.Max(_next - 1, 0)].Start, cause);
}
