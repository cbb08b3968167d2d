using System.Globalization;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Services;

/// <summary>How many equal results in a row change the status of a service's check. Null means that it is not set.</summary>
internal readonly record struct Thresholds(int? Successes, int? Failures)
{
    // Begins each threshold in a check's notes. An escaped URL has no space.
    private const string Separator = "; ";
    private const string SuccessesKey = "success_before_passing=";
    private const string FailuresKey = "failures_before_critical=";

    public bool IsEmpty => this == default;

    /// <summary>The end of the check's notes. An agent does not reveal the thresholds, so the notes repeat them.</summary>
    public string Note => Format(SuccessesKey, Successes) + Format(FailuresKey, Failures);

    /// <summary>Splits the notes of a check into the text before <see cref="Note"/> and the thresholds.</summary>
    public static (string Target, Thresholds Thresholds) Split(string notes)
    {
        var parts = notes.Split(Separator);
        return (parts[0], new(Find(SuccessesKey), Find(FailuresKey)));

        int? Find(string key) =>
            Array.Find(parts, it => it.StartsWith(key, StringComparison.Ordinal)) is { } part
            && int.TryParse(part.AsSpan(key.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var count)
                ? count
                : null;
    }

    /// <summary>Declares the flags, and returns a function that reads them after they are parsed.</summary>
    public static Func<Thresholds> AddFlags(GoFlagSet flags)
    {
        var successes = flags.AddInteger(
            "success-before-passing",
            0,
            "How many runs in a row must succeed before a failing check passes again. The default for a new service is 1."
        );
        var failures = flags.AddInteger(
            "failures-before-critical",
            0,
            "How many runs in a row must fail before the check is critical. The default for a new service is 1."
        );
        return () => new(Read(successes), Read(failures));
    }

    /// <summary>Takes the values that are not set here from the others.</summary>
    public Thresholds Or(Thresholds others) => new(Successes ?? others.Successes, Failures ?? others.Failures);

    // One run is the default, and needs no note.
    private static string Format(string key, int? count) =>
        count > 1 ? string.Create(CultureInfo.InvariantCulture, $"{Separator}{key}{count}") : "";

    private static int? Read(GoFlag<long> flag) =>
        flag switch
        {
            { IsSet: false } => null,
            { Value: >= 1 and <= int.MaxValue } => (int)flag.Value,
            _ => throw new CommandException($"-{flag.Name} must be a number of runs, and at least 1."),
        };
}
