using System.Globalization;
using System.Text;

namespace Praetor.Foundation.Interpolation;

/// <summary>
/// Parses a text and evaluates its expressions in one pass. Parsing continues after an evaluation error, because a
/// later syntax error takes precedence.
/// </summary>
internal sealed class InterpolationReader(string text, InterpolationScope scope)
{
    /// <summary>Protects the stack. Real templates nest two or three levels deep.</summary>
    private const int DepthMax = 64;

    /// <summary>The cost of looking for an operator after an operand, in characters read.</summary>
    private const int OperandSteps = 16;

    /// <summary>
    /// The binary operators, from the lowest precedence to the highest. An operator is listed before its own prefix.
    /// </summary>
    private static readonly string[][] Operators =
    [
        ["||"],
        ["&&"],
        ["==", "!="],
        ["<=", ">=", "<", ">"],
        ["+", "-"],
        ["*", "/", "%"],
    ];

    private int _at;
    private int _depth;

    /// <summary>The first evaluation error, or null.</summary>
    public InterpolationFault? Fault { get; private set; }

    /// <summary>Whether the text has a decimal fraction. The result is then meaningless.</summary>
    public bool HasFraction { get; private set; }

    public string ReadAll() => ReadText(isQuoted: false);

    private string ReadText(bool isQuoted)
    {
        var output = new StringBuilder();
        while (_at < text.Length && !(isQuoted && text[_at] == '"'))
        {
            if (Pass("$${"))
            {
                output.Append("${");
            }
            else if (Pass("${"))
            {
                output.Append(ToText(ReadExpression()));
                Expect("}");
            }
            else
            {
                output.Append(isQuoted && Pass("\\") ? ReadEscaped() : text[_at++]);
            }
        }

        return output.ToString();
    }

    private char ReadEscaped()
    {
        var from = _at;
        return (_at < text.Length ? text[_at++] : '\0') switch
        {
            'n' => '\n',
            't' => '\t',
            '"' => '"',
            '\\' => '\\',
            _ => throw Syntax(from, "invalid escape sequence"),
        };
    }

    private object ReadExpression()
    {
        if (++_depth > DepthMax)
        {
            throw Syntax(_at, "expression nests too deeply");
        }

        var value = ReadOperation(0);
        if (PassToken("?"))
        {
            var isTrue = ToBoolean(value);
            var whenTrue = ReadExpression();
            Expect(":");
            var whenFalse = ReadExpression();
            value = isTrue ? whenTrue : whenFalse;
        }

        _depth--;
        return value;
    }

    private object ReadOperation(int level)
    {
        if (level == Operators.Length)
        {
            return ReadOperand();
        }

        var left = ReadOperation(level + 1);
        while (Array.Find(Operators[level], PassToken) is { } sign)
        {
            var at = _at;
            left = Operate(sign, left, ReadOperation(level + 1), at);
        }

        return left;
    }

    private object Operate(string sign, object left, object right, int at)
    {
        switch (sign)
        {
            case "||":
                return ToBoolean(left) | ToBoolean(right);
            case "&&":
                return ToBoolean(left) & ToBoolean(right);
            case "==":
                return ToText(left) == ToText(right);
            case "!=":
                return ToText(left) != ToText(right);
        }

        var (first, second) = (ToNumber(left), ToNumber(right));
        if (sign is "/" or "%" && second is 0 or -1)
        {
            // Dividing long.MinValue by -1 throws in .NET, but wraps around in Go.
            return second == 0 ? Reject(at, "divide by zero", 0L)
                : sign == "/" ? unchecked(-first)
                : 0L;
        }

        return sign switch
        {
            "<=" => first <= second,
            ">=" => first >= second,
            "<" => first < second,
            ">" => first > second,
            "+" => unchecked(first + second),
            "-" => unchecked(first - second),
            "*" => unchecked(first * second),
            "/" => first / second,
            _ => (object)(first % second),
        };
    }

    /// <summary>Each use of a value copies, parses, compares or quotes it, also at each level of nesting.</summary>
    private object ReadOperand()
    {
        var value = ReadValue();
        return scope.Budget?.TrySpend(OperandSteps + ((value as string)?.Length ?? 0)) is false
            ? throw Syntax(_at, "expression is too large")
            : value;
    }

    private object ReadValue()
    {
        if (PassToken("("))
        {
            var inner = ReadExpression();
            Expect(")");
            return inner;
        }

        if (PassToken("\""))
        {
            var quoted = ReadText(isQuoted: true);
            Expect("\"");
            return quoted;
        }

        if (PassToken("-"))
        {
            return unchecked(-ToNumber(ReadNested()));
        }

        if (PassToken("!"))
        {
            return !ToBoolean(ReadNested());
        }

        SkipSpace();
        var from = _at;
        if (TakeWhile(char.IsAsciiDigit) is { Length: > 0 } digits)
        {
            if (text.AsSpan(_at) is ['.', >= '0' and <= '9', ..])
            {
                // Reading continues with a harmless value, so that a real error is still found.
                _at++;
                TakeWhile(char.IsAsciiDigit);
                HasFraction = true;
                return 1L;
            }

            return long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                ? number
                : throw Syntax(from, $"invalid number {digits}");
        }

        // Names may have dots, stars and dashes in them, but not at the beginning.
        var name = _at < text.Length && IsLetter(text[_at]) ? TakeWhile(IsPartOfName) : throw Unexpected("expression");
        if (name is "true" or "false")
        {
            return name == "true";
        }

        if (PassToken("("))
        {
            return Call(from, name);
        }

        if (scope.Variables.TryGetValue(name, out var value))
        {
            return value;
        }

        return Reject(from, $"unknown variable accessed: {name}", "");
    }

    private object ReadNested()
    {
        if (++_depth > DepthMax)
        {
            throw Syntax(_at, "expression nests too deeply");
        }

        var value = ReadOperand();
        _depth--;
        return value;
    }

    private string Call(int from, string name)
    {
        var arguments = new List<object>();
        while (!PassToken(")"))
        {
            if (arguments.Count > 0)
            {
                Expect(",");
            }

            arguments.Add(ReadExpression());
        }

        if (!scope.Functions.TryGetValue(name, out var function))
        {
            return Reject(from, $"unknown function called: {name}", "");
        }

        if (arguments.Count != 1)
        {
            return Reject(from, $"{name}: expected 1 arguments, got {arguments.Count}", "");
        }

        return function(ToNumber(arguments[0]));
    }

    private static bool IsLetter(char letter) => char.IsAsciiLetter(letter) || letter == '_';

    private static bool IsPartOfName(char letter) =>
        IsLetter(letter) || char.IsAsciiDigit(letter) || letter is '.' or '*' or '-';

    private string TakeWhile(Func<char, bool> isPart)
    {
        var from = _at;
        while (_at < text.Length && isPart(text[_at]))
        {
            _at++;
        }

        return text[from.._at];
    }

    private long ToNumber(object value)
    {
        if (value is long number)
        {
            return number;
        }

        if (long.TryParse(ToText(value), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var parsed))
        {
            return parsed;
        }

        return Reject(_at, $"strconv.ParseInt: parsing \"{ToText(value)}\": invalid syntax", 0L);
    }

    private bool ToBoolean(object value) =>
        value is bool truth ? truth
        : bool.TryParse(ToText(value), out var parsed) ? parsed
        : Reject(_at, $"strconv.ParseBool: parsing \"{ToText(value)}\": invalid syntax", false);

    private static string ToText(object value) =>
        value switch
        {
            bool truth => truth ? "true" : "false",
            long number => number.ToString(CultureInfo.InvariantCulture),
            _ => (string)value,
        };

    private void SkipSpace()
    {
        while (_at < text.Length && text[_at] is ' ' or '\t' or '\n' or '\r')
        {
            _at++;
        }
    }

    private bool PassToken(string token)
    {
        SkipSpace();
        return Pass(token);
    }

    private bool Pass(string token)
    {
        var stands = string.CompareOrdinal(text, _at, token, 0, token.Length) == 0;
        _at += stands ? token.Length : 0;
        return stands;
    }

    private void Expect(string token)
    {
        if (!PassToken(token))
        {
            throw Unexpected($"\"{token}\"");
        }
    }

    private InterpolationSyntaxException Unexpected(string expected) =>
        Syntax(_at, $"expected {expected} but found {(_at < text.Length ? $"\"{text[_at]}\"" : "end of string")}");

    private InterpolationSyntaxException Syntax(int at, string what) => new($"parse error at {Place(at)}: {what}");

    private T Reject<T>(int at, string what, T instead)
    {
        Fault ??= new InterpolationFault(IsSyntax: false, $"{Place(at)}: {what}");
        return instead;
    }

    /// <summary>Line and column, both counted from one.</summary>
    private string Place(int at)
    {
        var before = text.AsSpan(0, at);
        return string.Create(CultureInfo.InvariantCulture, $"{before.Count('\n') + 1}:{at - before.LastIndexOf('\n')}");
    }
}
