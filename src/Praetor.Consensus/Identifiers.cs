namespace Praetor.Consensus;

/// <summary>An election term, which has at most one leader. The first term is 1.</summary>
public readonly record struct Term(ulong Value) : IComparable<Term>
{
    public Term Next => new(Value + 1);

    public static bool operator <(Term left, Term right) => left.Value < right.Value;

    public static bool operator >(Term left, Term right) => left.Value > right.Value;

    public static bool operator <=(Term left, Term right) => left.Value <= right.Value;

    public static bool operator >=(Term left, Term right) => left.Value >= right.Value;

    public int CompareTo(Term other) => Value.CompareTo(other.Value);

    public override string ToString() => Value.ToString(System.Globalization.CultureInfo.InvariantCulture);
}

/// <summary>A place in the log. The first entry has index 1; zero is before it.</summary>
public readonly record struct LogIndex(ulong Value) : IComparable<LogIndex>
{
    public LogIndex Next => new(Value + 1);

    /// <summary>Throws an <c>OverflowException</c> for index zero.</summary>
    public LogIndex Previous => new(checked(Value - 1));

    public static bool operator <(LogIndex left, LogIndex right) => left.Value < right.Value;

    public static bool operator >(LogIndex left, LogIndex right) => left.Value > right.Value;

    public static bool operator <=(LogIndex left, LogIndex right) => left.Value <= right.Value;

    public static bool operator >=(LogIndex left, LogIndex right) => left.Value >= right.Value;

    public static LogIndex Min(LogIndex left, LogIndex right) => left < right ? left : right;

    public static LogIndex Max(LogIndex left, LogIndex right) => left > right ? left : right;

    /// <summary>Adds a number of entries, which may be negative.</summary>
    public LogIndex Plus(long entries) => new(checked((ulong)((long)Value + entries)));

    public int CompareTo(LogIndex other) => Value.CompareTo(other.Value);

    public override string ToString() => Value.ToString(System.Globalization.CultureInfo.InvariantCulture);
}

/// <summary>A server's permanent identity, which stays the same when its address changes.</summary>
public readonly record struct ServerId(string Value)
{
    public static IComparer<ServerId> Ordinal { get; } =
        Comparer<ServerId>.Create(static (left, right) => string.CompareOrdinal(left.Value, right.Value));

    public override string ToString() => Value;
}
