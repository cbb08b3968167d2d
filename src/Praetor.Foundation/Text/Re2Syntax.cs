namespace Praetor.Foundation.Text;

/// <summary>
/// Compiles an expression in RE2 syntax (https://github.com/google/re2/wiki/Syntax). Errors have Go's messages.
/// </summary>
/// <remarks>
/// Translating the expression for .NET's non-backtracking engine does not work. That engine has only Unicode word
/// boundaries and 16-bit characters. Emulating Go's rules makes it take hundreds of milliseconds to compile <c>\pL</c>,
/// and makes it reach its size limit several times sooner.
/// </remarks>
internal sealed class Re2Syntax
{
    /// <summary>Go's limit for a repetition count, and for the product of nested counts.</summary>
    private const int RepeatsMax = 1000;

    /// <summary>Go's nesting limit, which includes the innermost part.</summary>
    private const int DepthMax = 1000;

    /// <summary>
    /// Limits the parts of an expression after its repetitions are expanded. Go allows millions, but real expressions
    /// have dozens. Running 10,000 over a name takes milliseconds.
    /// </summary>
    private const int SizeMax = 10_000;

    private static readonly RuneSet Any = RuneSet.Create([]).Complement();
    private static readonly RuneSet AnyButNewline = RuneSet.Create([('\n', '\n')]).Complement();

    private readonly Re2Cursor _cursor;
    private readonly Re2Writer _writer = new();
    private readonly Stack<Re2Level> _outside = new();

    private readonly List<string> _groups = [];

    // The group we are in, or the whole expression.
    private Re2Level _level = new(0, 0, null);

    // The start of the previous token if it was a repetition operator.
    private int? _repeatedFrom;

    private Re2Syntax(string text) => _cursor = new Re2Cursor(text);

    /// <summary>Returns the compiled program or an error message, and the cost of parsing.</summary>
    public static (Re2Program? Program, string? Fault, int Work) Read(string text)
    {
        var syntax = new Re2Syntax(text);
        syntax.ReadAll();
        var work = syntax._cursor.Work;
        return syntax._cursor.Fault is { } fault
            ? (null, fault, work)
            : (syntax._writer.Finished(syntax._groups, work), null, work);
    }

    private void ReadAll()
    {
        while (_cursor is { Fault: null, AtEnd: false })
        {
            _cursor.Spend(1);
            if (ReadRepetition())
            {
                continue;
            }

            _repeatedFrom = null;
            ReadPart();
        }

        if (_outside.Count > 0)
        {
            RejectAll("missing closing )");
        }

        _level.EndPart();
        _writer.EndChoices(_level.Jumps);
    }

    private void ReadPart()
    {
        var lines = _level.Modes.HasFlag(Re2Modes.Lines);
        switch (_cursor.Next)
        {
            case '(' when _cursor.Peek(1) == '?':
                ReadPrefix();
                break;
            case '(':
                _cursor.At++;
                Open(_level.Modes, name: "");
                break;
            case ')':
                _cursor.At++;
                Close();
                break;
            case '|':
                _cursor.At++;
                EndChoice();
                break;
            case '^':
                _cursor.At++;
                Write(lines ? Re2Step.LineBegins : Re2Step.TextBegins);
                break;
            case '$':
                _cursor.At++;
                Write(lines ? Re2Step.LineEnds : Re2Step.TextEnds);
                break;
            case '.':
                _cursor.At++;
                Write(_level.Modes.HasFlag(Re2Modes.DotAll) ? Any : AnyButNewline);
                break;
            case '[':
                Write(Re2Class.ReadBrackets(_cursor, FoldsCase));
                break;
            case '\\':
                ReadEscape();
                break;
            default:
                WriteLiteral(_cursor.Take());
                break;
        }
    }

    private void EndChoice()
    {
        _level.EndPart();
        _level.EndChoice(_writer.EndChoice(_level.From), _writer.Length);
        RejectTooLarge(_level.Size);
    }

    private bool FoldsCase => _level.Modes.HasFlag(Re2Modes.FoldCase);

    private void ReadEscape()
    {
        if (_cursor.Pass(@"\A"))
        {
            Write(Re2Step.TextBegins);
        }
        else if (_cursor.Pass(@"\z"))
        {
            Write(Re2Step.TextEnds);
        }
        else if (_cursor.Pass(@"\b"))
        {
            Write(Re2Step.WordBoundary);
        }
        else if (_cursor.Pass(@"\B"))
        {
            Write(Re2Step.NoWordBoundary);
        }
        else if (_cursor.Pass(@"\Q"))
        {
            ReadQuoted();
        }
        else if (Re2Class.ReadEscaped(_cursor, FoldsCase) is { } set)
        {
            Write(set);
        }
        else
        {
            WriteLiteral(_cursor.TakeEscaped());
        }
    }

    private void ReadQuoted()
    {
        while (_cursor is { Fault: null, AtEnd: false } && !_cursor.Pass(@"\E"))
        {
            WriteLiteral(_cursor.Take());
        }
    }

    private void WriteLiteral(int rune)
    {
        var set = RuneSet.Create([(rune, rune)]);
        Write(FoldsCase ? RuneClasses.Folded(set) : set);
    }

    private void Write(RuneSet set)
    {
        BeginPart();
        _writer.Write(set);
    }

    private void Write(Re2Step step)
    {
        BeginPart();
        _writer.Write(step);
    }

    private void BeginPart()
    {
        _level.EndPart();
        SetPart(new Re2Part(_writer.Length, Size: 1, Times: 1, Depth: 1, IsRepeated: false));
    }

    private void Open(Re2Modes modes, string? name)
    {
        _outside.Push(_level);
        var begin = _writer.Length;
        int? group = name is null ? null : _groups.Count + 1;
        if (name is not null && group is { } number)
        {
            _groups.Add(name);
            _writer.Mark(2 * number);
        }

        _level = new Re2Level(begin, _writer.Length, group) { Modes = modes };
    }

    private void Close()
    {
        if (!_outside.TryPop(out var outside))
        {
            RejectAll("unexpected )");
            return;
        }

        _level.EndPart();
        _writer.EndChoices(_level.Jumps);
        if (_level.Group is { } number)
        {
            _writer.Mark((2 * number) + 1);
        }

        var group = new Re2Part(_level.Begin, _level.Size + 1, _level.Times, _level.Depth + 1, IsRepeated: false);
        _level = outside;
        _level.EndPart();
        SetPart(group);
    }

    private void SetPart(Re2Part part)
    {
        _level.Part = part;
        if (part.Depth > DepthMax)
        {
            RejectAll("expression nests too deeply");
        }

        RejectTooLarge(_level.Size + part.Size);
    }

    private void RejectTooLarge(int size)
    {
        if (size > SizeMax)
        {
            RejectAll(Re2Cursor.TooLarge);
        }
    }

    private void ReadPrefix()
    {
        var (modes, opens, name) = Re2Prefix.Read(_cursor, _level.Modes);
        if (opens)
        {
            Open(modes, name);
        }
        else
        {
            _level.Modes = modes;
        }
    }

    /// <summary>Parses a repetition operator. Returns false if none comes next.</summary>
    private bool ReadRepetition()
    {
        var from = _cursor.At;
        int? most = null;
        var least = 0;
        switch (_cursor.Next)
        {
            case '*':
                _cursor.At++;
                break;
            case '+':
                _cursor.At++;
                least = 1;
                break;
            case '?':
                _cursor.At++;
                most = 1;
                break;
            case '{' when Re2Count.TryRead(_cursor.Text, from) is { } count:
                _cursor.At = count.End;
                (least, most) = (count.Min, count.Max);
                if (least > RepeatsMax || most > RepeatsMax || least > most)
                {
                    _cursor.Fail("invalid repeat count", from);
                    return true;
                }

                break;
            default:
                return false;
        }

        Repeat(from, least, most);
        return true;
    }

    private void Repeat(int from, int least, int? most)
    {
        var isLazy = _cursor.Pass("?") != _level.Modes.HasFlag(Re2Modes.Lazy);
        if (_repeatedFrom is { } earlier)
        {
            _cursor.Fail("invalid nested repetition operator", earlier);
            return;
        }

        if (_level.Part is not { } part)
        {
            _cursor.Fail("missing argument to repetition operator", from);
            return;
        }

        var times = Math.Max(most ?? least, 1);
        if (part.Times * times > RepeatsMax)
        {
            _cursor.Fail("invalid repeat count", from);
            return;
        }

        // Repeating a repetition, as in a*(?i)*, adds instructions that no part accounts for.
        var size = (part.Size + (part.IsRepeated ? 1 : 0)) * times;
        _repeatedFrom = from;
        SetPart(new Re2Part(part.From, size, part.Times * times, part.Depth + 1, IsRepeated: true));

        // Expand the repetition only if it passed the size checks.
        if (_cursor.Fault is null)
        {
            _writer.Repeat(part.From, least, most, isLazy);
            _cursor.Spend(_writer.Length - part.From);
        }
    }

    private void RejectAll(string what) => _cursor.Reject(what, _cursor.Text);
}
