namespace Praetor.Foundation.Text;

/// <summary>The flags that apply until the end of a group.</summary>
[Flags]
internal enum Re2Modes
{
    None = 0,
    FoldCase = 1,
    Lines = 2,
    DotAll = 4,

    /// <summary>Repetitions are lazy, and those with a question mark are not.</summary>
    Lazy = 8,
}

/// <summary>
/// Parses the syntax that starts with <c>(?</c>: a named group, a non-capturing group, or flags for the rest of the
/// current group.
/// </summary>
internal static class Re2Prefix
{
    /// <summary>
    /// Returns the new flags, whether they apply to a group that opens here, and that group's name. A named group also
    /// gets a number.
    /// </summary>
    public static (Re2Modes Modes, bool Opens, string? Name) Read(Re2Cursor cursor, Re2Modes modes)
    {
        if (MeasureNamedPrefix(cursor) is { } length)
        {
            var from = cursor.At + length;
            return PassName(cursor, length) ? (modes, true, cursor.Text[from..(cursor.At - 1)]) : (modes, false, null);
        }

        (modes, var opens) = ReadModes(cursor, modes);
        return (modes, opens, Name: null);
    }

    /// <summary>Returns the length of the prefix before a group name, or null if no name follows.</summary>
    private static int? MeasureNamedPrefix(Re2Cursor cursor)
    {
        var left = cursor.Text.Length - cursor.At;
        return cursor.Peek(2) switch
        {
            // A lookbehind starts like a named group.
            '<' when left > 3 && cursor.Peek(3) is not ('=' or '!') => 3,
            'P' when left > 4 && cursor.Peek(3) == '<' => 4,
            _ => null,
        };
    }

    private static bool PassName(Re2Cursor cursor, int length)
    {
        var from = cursor.At;
        var begin = from + length;
        var end = cursor.Text.IndexOf('>', begin);
        cursor.At = end < 0 ? cursor.Text.Length : end + 1;
        if (end <= begin || !cursor.Text[begin..end].All(static it => it == '_' || char.IsAsciiLetterOrDigit(it)))
        {
            cursor.Fail("invalid named capture", from);
        }

        return true;
    }

    private static (Re2Modes Modes, bool Opens) ReadModes(Re2Cursor cursor, Re2Modes modes)
    {
        var from = cursor.At;
        cursor.At += 2;
        var (set, named) = (true, false);
        while (!cursor.AtEnd)
        {
            switch (cursor.Take())
            {
                case 'i':
                    (modes, named) = (With(modes, Re2Modes.FoldCase, set), true);
                    continue;
                case 'm':
                    (modes, named) = (With(modes, Re2Modes.Lines, set), true);
                    continue;
                case 's':
                    (modes, named) = (With(modes, Re2Modes.DotAll, set), true);
                    continue;
                case 'U':
                    (modes, named) = (With(modes, Re2Modes.Lazy, set), true);
                    continue;
                case '-' when set:
                    (set, named) = (false, false);
                    continue;
                case ':' when set || named:
                    return (modes, Opens: true);
                case ')' when set || named:
                    return (modes, Opens: false);
            }

            break;
        }

        cursor.Fail("invalid or unsupported Perl syntax", from);
        return (modes, Opens: false);
    }

    private static Re2Modes With(Re2Modes modes, Re2Modes mode, bool set) => set ? modes | mode : modes & ~mode;
}
