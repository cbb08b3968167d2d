using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Audit;

/// <summary>Logs denied requests, once a minute for each token, source and missing permission. Thread-safe.</summary>
public sealed partial class DenialLog(TimeProvider time, ILogger<DenialLog> logger)
{
    // Limits the distinct denials that are logged per minute. The audit log has them all.
    private const int LinesMax = 200;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    // Guards the two collections, which have the denials that were logged within the interval.
    private readonly Lock _lock = new();
    private readonly HashSet<string> _logged = [];
    private readonly Queue<(string Key, long At)> _oldestFirst = new();

    /// <param name="denial">
    /// The error. The accessor ID and the permission are parsed from its text, because an error from another agent has
    /// nothing else.
    /// </param>
    /// <param name="source">The client's address.</param>
    /// <param name="endpoint">The route's pattern or the RPC method; not the path, which may hold a secret.</param>
    public void Add(RpcError denial, string source, string endpoint)
    {
        // The text after the first quotation mark is the resource name, which the client chose.
        var name = denial.Text.IndexOf('"', StringComparison.Ordinal);
        var head = name < 0 ? denial.Text : denial.Text[..name];
        var accessor = head.Contains("anonymous token", StringComparison.Ordinal)
            ? AnonymousToken.AccessorId
            : Quoted(head, "AccessorID '");
        var permission = Quoted(head, "permission '");
        if (!IsDue($"{accessor} {source} {permission}"))
        {
            return;
        }

        var error = AuditText.Bounded(head + AuditText.WithoutUuids(denial.Text[head.Length..]));
        if (accessor is null || permission is null)
        {
            LogDeniedWithoutRule(logger, source, endpoint, error);
        }
        else
        {
            LogDenied(logger, accessor, source, permission, endpoint, error);
        }
    }

    private static string? Quoted(string text, string before) =>
        text.Split(before) is [_, var rest, ..] ? rest.Split('\'')[0] : null;

    private bool IsDue(string key)
    {
        var now = time.GetTimestamp();
        lock (_lock)
        {
            while (_oldestFirst.TryPeek(out var oldest) && time.GetElapsedTime(oldest.At, now) >= Interval)
            {
                _logged.Remove(_oldestFirst.Dequeue().Key);
            }

            if (_logged.Count >= LinesMax || !_logged.Add(key))
            {
                return false;
            }

            _oldestFirst.Enqueue((key, now));
            return true;
        }
    }

    [LoggerMessage(LogLevel.Warning, "Request denied: from={Source} endpoint={Endpoint} error={Error}")]
    private static partial void LogDeniedWithoutRule(ILogger logger, string source, string endpoint, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "Request denied; 'praetor acl explain' says why: accessorID={Accessor} from={Source} permission={Permission} endpoint={Endpoint} error={Error}"
    )]
    private static partial void LogDenied(
        ILogger logger,
        string accessor,
        string source,
        string permission,
        string endpoint,
        string error
    );
}
