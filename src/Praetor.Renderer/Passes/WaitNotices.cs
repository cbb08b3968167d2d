namespace Praetor.Renderer.Passes;

/// <summary>
/// Decides when the log says what a template waits for: once for each wait that lasts five seconds. Pure.
/// </summary>
internal sealed class WaitNotices
{
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(5);

    // When the notice for each waiting template is due. Null after it has been logged.
    private readonly Dictionary<TemplateQueries, TimeSpan?> _due = [];

    /// <summary>Null if no notice is pending.</summary>
    public TimeSpan? NextDue => _due.Values.Min();

    /// <summary>Looks at a template's queries; true if its notice is due now.</summary>
    public bool IsDue(TemplateQueries queries, TimeSpan now)
    {
        if (queries.Awaited.Count == 0)
        {
            _due.Remove(queries);
        }
        else if (!_due.TryAdd(queries, now + Delay) && _due[queries] <= now)
        {
            _due[queries] = null;
            return true;
        }

        return false;
    }
}
