using System.Globalization;
using Praetor.TestKit.Histories;

namespace Praetor.Simulation;

/// <summary>Checks the history that the production trial records (tests/end-to-end/trial/kv.py).</summary>
/// <remarks>
/// A line is <c>call ID TIME KEY ACTION SESSION</c> or <c>return ID TIME RESULT</c>. A write stores its own ID. The
/// result of a read is the value and the lock holder, with <c>-</c> for none.
/// </remarks>
internal static class HistoryFile
{
    /// <returns>Whether the history has responses, and is linearizable.</returns>
    public static bool Check(IEnumerable<string> lines, TextWriter output)
    {
        var byKind = lines.Select(static it => it.Split(' ')).ToLookup(static it => it[0]);
        var responses = byKind["return"].ToDictionary(static it => it[1]);
        var violations = LinearizabilityChecker.Check(
            byKind["call"].Select(it => Parse(it, responses.GetValueOrDefault(it[1]))).OfType<Operation>()
        );
        output.WriteLine($"{responses.Count} operations have a response.");
        output.WriteLine(string.Join('\n', violations));
        return responses.Count > 0 && violations.Count == 0;
    }

    /// <returns>Null for a read without a response.</returns>
    private static Operation? Parse(string[] call, string[]? response)
    {
        var id = call[1];
        bool? succeeded = response is null ? null : response[3] == "True";
        KeyAction? action = call[4..] switch
        {
            ["put", _] => new KeyAction.Put(id),
            ["acquire", var session] => new KeyAction.Acquire(session, id, succeeded),
            ["release", var session] => new KeyAction.Release(session, id, succeeded),
            ["read", _] => response is null ? null : new KeyAction.Read(OrNull(response[3]), OrNull(response[4])),
            _ => throw new FormatException($"The call {id} has an unknown action."),
        };
        long? returned = response is null ? null : ParseTime(response);
        return action is null ? null : new Operation(call[3], id, ParseTime(call), returned, action);
    }

    private static long ParseTime(string[] line) => long.Parse(line[2], CultureInfo.InvariantCulture);

    private static string? OrNull(string word) => word == "-" ? null : word;
}
