using System.Net;
using System.Text.Json;

namespace Praetor.Client;

/// <summary>Turns an error response into an exception.</summary>
internal static class ApiErrors
{
    // Consul sends status 500 both for mistakes and for outages, and only the text tells them apart.
    private static readonly (PraetorErrorCode Code, string[] Texts)[] KnownTexts =
    [
        (
            PraetorErrorCode.NoLeader,
            ["No cluster leader", "Raft leader not found", "Not ready to serve", "not the leader"]
        ),
        (PraetorErrorCode.ServerUnreachable, ["No known Consul servers", "rpc error getting client"]),
        (PraetorErrorCode.Unavailable, ["Remote DC has no server", "timed out enqueuing", "is already shutdown"]),
        (
            PraetorErrorCode.Interrupted,
            ["leadership lost", "call: EOF", "i/o timeout", "i/o deadline", "connection reset", "broken pipe"]
        ),
        (PraetorErrorCode.NotReady, ["CA has not finished initializing"]),
        (PraetorErrorCode.UnknownDatacenter, ["No path to datacenter"]),
    ];

    /// <summary>The status is null for an error inside a stream, and the code is null if the agent sent none.</summary>
    public static PraetorException Create(HttpStatusCode? status, string? sentCode, string text)
    {
        var code = sentCode is null ? DeriveCode(status, text) : new(sentCode);
        var failure = status == HttpStatusCode.Conflict ? CreateRollback(text) : Classify(status, code, text);
        failure.IsNotApplied = sentCode is not null && code.IsNotApplied;
        return failure;
    }

    private static PraetorErrorCode DeriveCode(HttpStatusCode? status, string text) =>
        (int?)status switch
        {
            401 => PraetorErrorCode.AclDisabled,
            403 when Says(text, "Requested token does not exist") => PraetorErrorCode.AclObjectNotFound,
            403 when Says(text, "ACL not found") => PraetorErrorCode.TokenNotFound,
            403 => PraetorErrorCode.PermissionDenied,
            404 => PraetorErrorCode.NotFound,
            413 => PraetorErrorCode.TooLarge,
            429 => PraetorErrorCode.Overloaded,
            < 500 => PraetorErrorCode.Invalid,
            502 or 503 or 504 => PraetorErrorCode.Interrupted,
            _ => KnownTexts
                .Where(it => it.Texts.Any(part => Says(text, part)))
                .Select(it => it.Code)
                .FirstOrDefault(PraetorErrorCode.Unknown),
        };

    private static PraetorException Classify(HttpStatusCode? status, PraetorErrorCode code, string text)
    {
        if (
            status == HttpStatusCode.Forbidden
            || code == PraetorErrorCode.TokenNotFound
            || code == PraetorErrorCode.PermissionDenied
        )
        {
            return new PraetorDeniedException(text) { StatusCode = status, ErrorCode = code };
        }

        if (
            code == PraetorErrorCode.NoLeader
            || code == PraetorErrorCode.ServerUnreachable
            || (code.IsTemporary && Says(text, "leadership lost"))
        )
        {
            return new PraetorNoLeaderException(text) { StatusCode = status, ErrorCode = code };
        }

        return new(text.Length > 0 ? text : $"The agent responded with status {(int?)status}.")
        {
            StatusCode = status,
            ErrorCode = code,
        };
    }

    private static PraetorException CreateRollback(string text)
    {
        var errors = ReadOperationErrors(text);
        var sentences = errors.Select(it => $"Operation {it.Key} failed: {it.Value}.");
        var message = errors.Count > 0 ? $"The transaction was rolled back. {string.Join(' ', sentences)}" : text;

        // A transaction reports a denied operation as it reports any other that failed.
        return Says(text, "\"Permission denied")
            ? new PraetorDeniedException(message)
            {
                StatusCode = HttpStatusCode.Conflict,
                ErrorCode = PraetorErrorCode.PermissionDenied,
            }
            : new PraetorConflictException(message)
            {
                StatusCode = HttpStatusCode.Conflict,
                ErrorCode = PraetorErrorCode.Invalid,
                FailedOperations = errors,
            };
    }

    private static Dictionary<int, string> ReadOperationErrors(string text)
    {
        try
        {
            using var json = JsonDocument.Parse(text);
            return json
                .RootElement.GetProperty("Errors")
                .EnumerateArray()
                .GroupBy(it => it.GetProperty("OpIndex").GetInt32(), it => it.GetProperty("What"))
                .ToDictionary(it => it.Key, it => string.Join(". ", it));
        }
        catch (Exception other) when (other is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            // The caller reports the text as it is.
            return [];
        }
    }

    private static bool Says(string text, string part) => text.Contains(part, StringComparison.Ordinal);
}
