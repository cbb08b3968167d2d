using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;

namespace Praetor.Foundation.Filters;

/// <summary>
/// Parses a filter expression with backtracking. Each method parses one grammar rule, and returns null or false if the
/// text does not match. The caller then tries the next rule.
/// </summary>
/// <remarks>
/// <code>
/// Or         := And ( ws "or" ws And )*
/// And        := Not ( ws "and" ws Not )*
/// Not        := "not" ws Not | "(" ws? Or ws? ")" | Comparison
/// Comparison := Selector OpWithValue Value | Selector "is" "not"? "empty" | Value "not"? "in" Selector
/// Selector   := name ( "." name | "[" ws? Text ws? "]" )*
/// Value      := Selector | Number | Text
/// </code>
/// Consul's errors list all tokens that were expected at the furthest position. The parser therefore tries all rules in
/// this order, even where a lookahead would decide. This costs only a constant factor, because only selectors and
/// values are parsed again.
/// </remarks>
internal sealed class FilterSyntax
{
    private readonly FilterCursor _cursor;
    private int _depth;
    private bool _isTooDeep;

    private FilterSyntax(string text) => _cursor = new FilterCursor(text);

    /// <summary>The expression, or Consul's error text.</summary>
    public static (FilterExpression? Expression, string Error) Read(string text)
    {
        var syntax = new FilterSyntax(text);
        syntax.Space();
        var expression = syntax.ReadOr();
        var isComplete = expression is not null && syntax.AtEnd();
        var error = syntax._isTooDeep
            ? SizeLimits.Reject($"the expression nests more than {SizeLimits.Requests.FilterDepth} levels deep")
            : syntax._cursor.Error(isComplete);
        return error is null ? (expression, "") : (null, error);
    }

    private bool AtEnd()
    {
        Space();
        return _cursor.PassEnd();
    }

    private FilterExpression? ReadOr() => ReadChain("or", ReadAnd, static parts => new AnyOf(parts));

    private FilterExpression? ReadAnd() => ReadChain("and", ReadNot, static parts => new AllOf(parts));

    private FilterExpression? ReadChain(
        string word,
        Func<FilterExpression?> readPart,
        Func<IReadOnlyList<FilterExpression>, FilterExpression> join
    )
    {
        if (readPart() is not { } first)
        {
            return null;
        }

        List<FilterExpression> parts = [first];
        while (true)
        {
            var end = _cursor.At;
            if (!Word(word) || !Space() || readPart() is not { } next)
            {
                _cursor.At = end;
                return parts.Count == 1 ? first : join(parts);
            }

            parts.Add(next);
        }
    }

    private FilterExpression? ReadNot()
    {
        if (_depth > SizeLimits.Requests.FilterDepth)
        {
            _isTooDeep = true;
            return null;
        }

        _depth++;
        var expression = ReadNegation() ?? ReadGroup() ?? ReadComparison();
        _depth--;
        return expression;
    }

    private Negation? ReadNegation()
    {
        var begin = _cursor.At;
        if (_cursor.Pass("not") && Space() && ReadNot() is { } part)
        {
            return new Negation(part);
        }

        _cursor.At = begin;
        return null;
    }

    private FilterExpression? ReadGroup()
    {
        var begin = _cursor.At;
        if (_cursor.Pass("("))
        {
            Space();
            if (ReadOr() is { } expression)
            {
                Space();
                if (_cursor.Pass(")") || _cursor.Reject("grouping", "Unmatched parentheses", _cursor.At))
                {
                    return expression;
                }
            }
        }

        _cursor.At = begin;
        return null;
    }

    private Comparison? ReadComparison()
    {
        var begin = _cursor.At;
        if (ReadSelector() is { } compared && ReadOperatorBeforeValue() is { } withValue && ReadValue() is { } operand)
        {
            return new Comparison(compared, withValue, operand);
        }

        _cursor.At = begin;
        if (ReadSelector() is { } tested && ReadEmptiness() is { } emptiness)
        {
            return new Comparison(tested, emptiness, "");
        }

        _cursor.At = begin;
        if (ReadValue() is { } member && ReadMembership() is { } membership)
        {
            if (ReadSelector() is { } container)
            {
                return new Comparison(container, membership, member);
            }

            _cursor.Reject("match", "Invalid selector", _cursor.At);
        }

        _cursor.At = begin;
        return null;
    }

    private FilterOperator? ReadOperatorBeforeValue()
    {
        if (Symbol("=="))
        {
            return FilterOperator.Equal;
        }

        if (Symbol("!="))
        {
            return FilterOperator.NotEqual;
        }

        if (Words("contains"))
        {
            return FilterOperator.In;
        }

        if (Words("not", "contains"))
        {
            return FilterOperator.NotIn;
        }

        if (Words("matches"))
        {
            return FilterOperator.Matches;
        }

        if (Words("not", "matches"))
        {
            return FilterOperator.NotMatches;
        }

        return null;
    }

    private FilterOperator? ReadEmptiness()
    {
        if (!Word("is"))
        {
            return null;
        }

        if (Word("empty"))
        {
            return FilterOperator.IsEmpty;
        }

        if (Word("not") && Word("empty"))
        {
            return FilterOperator.IsNotEmpty;
        }

        return null;
    }

    private FilterOperator? ReadMembership() =>
        Words("in") ? FilterOperator.In
        : Words("not", "in") ? FilterOperator.NotIn
        : null;

    /// <summary>An operator that needs no spaces around it.</summary>
    private bool Symbol(string symbol)
    {
        var begin = _cursor.At;
        Space();
        if (_cursor.Pass(symbol))
        {
            Space();
            return true;
        }

        _cursor.At = begin;
        return false;
    }

    /// <summary>Words with space before, between and after them.</summary>
    private bool Words(params ReadOnlySpan<string> words)
    {
        var begin = _cursor.At;
        foreach (var word in words)
        {
            if (!Word(word))
            {
                _cursor.At = begin;
                return false;
            }
        }

        if (Space())
        {
            return true;
        }

        _cursor.At = begin;
        return false;
    }

    /// <summary>A word with space before it.</summary>
    private bool Word(string word)
    {
        var begin = _cursor.At;
        if (Space() && _cursor.Pass(word))
        {
            return true;
        }

        _cursor.At = begin;
        return false;
    }

    private List<string>? ReadSelector()
    {
        if (ReadName() is not { } first)
        {
            return null;
        }

        List<string> names = [first];
        while (ReadMember() is { } name)
        {
            names.Add(name);
        }

        return names;
    }

    private string? ReadMember()
    {
        var begin = _cursor.At;
        var name =
            _cursor.Pass(".") ? ReadName()
            : _cursor.Pass("[") ? ReadKey()
            : null;
        if (name is null)
        {
            _cursor.At = begin;
        }

        return name;
    }

    /// <summary>A key of a map, up to its closing bracket.</summary>
    private string? ReadKey()
    {
        Space();
        var begin = _cursor.At;
        if (ReadText() is not { } key)
        {
            _cursor.Reject("index", "Invalid index", begin);
            return null;
        }

        Space();
        return _cursor.Pass("]") || _cursor.Reject("index", "Unclosed index expression", _cursor.At) ? key : null;
    }

    private string? ReadName()
    {
        var begin = _cursor.At;
        if (!_cursor.Pass(char.IsAsciiLetter, "[a-zA-Z]"))
        {
            return null;
        }

        while (_cursor.Pass(static letter => char.IsAsciiLetterOrDigit(letter) || letter == '_', "[a-zA-Z0-9_]")) { }

        return _cursor.From(begin);
    }

    /// <summary>A value without quotes may look like a selector; it means the names with dots between them.</summary>
    private string? ReadValue() => ReadSelector() is { } names ? string.Join('.', names) : ReadNumber() ?? ReadText();

    private string? ReadNumber()
    {
        var begin = _cursor.At;
        _cursor.Pass("-");
        if (!_cursor.Pass("0"))
        {
            if (!_cursor.Pass(static digit => digit is >= '1' and <= '9', "[1-9]"))
            {
                _cursor.At = begin;
                return null;
            }

            Digits();
        }

        var whole = _cursor.At;
        if (!_cursor.Pass(".") || !Digits())
        {
            _cursor.At = whole;
        }

        if (_cursor.EndsNumber() || _cursor.Reject("number", "Invalid number literal", _cursor.At))
        {
            return _cursor.From(begin);
        }

        _cursor.At = begin;
        return null;
    }

    private bool Digits()
    {
        var begin = _cursor.At;
        while (_cursor.Pass(char.IsAsciiDigit, "[0-9]")) { }

        return _cursor.At > begin;
    }

    /// <summary>Parses a double-quoted string with Go's escapes, or a raw string in backquotes.</summary>
    private string? ReadText()
    {
        var begin = _cursor.At;
        if (!_cursor.Pass("`") && !_cursor.Pass("\""))
        {
            return null;
        }

        if (!_cursor.PassThrough(_cursor.From(begin)[0]))
        {
            _cursor.Reject("string", "Unterminated string literal", _cursor.At);
            _cursor.At = begin;
            return null;
        }

        if (GoLiteral.Read(_cursor.From(begin)) is { } text)
        {
            return text;
        }

        // Consul continues parsing after this error.
        _cursor.Reject("string", "invalid syntax", begin);
        return "";
    }

    private bool Space()
    {
        var begin = _cursor.At;
        while (_cursor.Pass(static letter => letter is ' ' or '\t' or '\r' or '\n', @"[ \t\r\n]")) { }

        return _cursor.At > begin;
    }
}
