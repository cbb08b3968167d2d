using Praetor.Foundation.Loops;
using Praetor.Renderer.Settings;
using Praetor.Renderer.Writing;

namespace Praetor.Renderer.Passes;

/// <summary>The complete output of a template, as a Go string, with its calls of <c>writeToFile</c>.</summary>
internal sealed record TemplateOutput(TemplateSettings Template, string Text, IReadOnlyList<ExtraFile> Files);

/// <summary>
/// Decides when outputs are written (quiescence): at once until every template has been rendered, and from then on by
/// each template's <see cref="WaitRange"/>. Times are relative to an arbitrary origin. Pure.
/// </summary>
internal sealed class WriteSchedule(IReadOnlyList<TemplateSettings> templates)
{
    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1));

    private readonly Dictionary<TemplateSettings, Held> _held = [];
    private readonly Dictionary<TemplateSettings, int> _failures = [];
    private readonly HashSet<TemplateSettings> _rendered = [];

    /// <summary>Whether every template has been rendered to its file at least once.</summary>
    public bool IsAllRendered => _rendered.Count == templates.Count;

    /// <summary>When the next output is due; null if none is held.</summary>
    public TimeSpan? NextDue =>
        _held.Values.Where(static it => it.Text is not null).Min(static it => (TimeSpan?)it.Due);

    public bool IsRendered(TemplateSettings template) => _rendered.Contains(template);

    /// <summary>Takes the result of an execution, which replaces the one that is held.</summary>
    /// <param name="text">Null if the output is incomplete, or the execution has failed.</param>
    public void Offer(TemplateSettings template, string? text, TimeSpan now, IReadOnlyList<ExtraFile>? files = null)
    {
        var wait = IsAllRendered ? template.Wait : default;
        // An incomplete output keeps the deadline too, so that constantly changing data cannot extend the maximum wait.
        var deadline = _held.GetValueOrDefault(template)?.Deadline ?? now + wait.Max;
        if (text is not null || _held.ContainsKey(template))
        {
            _held[template] = new Held(
                text,
                files ?? [],
                now + wait.Min < deadline ? now + wait.Min : deadline,
                deadline
            );
        }
    }

    /// <summary>Removes the outputs that are due, in the order of the templates.</summary>
    public List<TemplateOutput> TakeDue(TimeSpan now)
    {
        var due = new List<TemplateOutput>();
        foreach (var template in templates)
        {
            if (_held.GetValueOrDefault(template) is { Text: { } text } held && held.Due <= now)
            {
                _held.Remove(template);
                due.Add(new TemplateOutput(template, text, held.Files));
            }
        }

        return due;
    }

    /// <summary>Records that the files of these templates are up to date.</summary>
    public void Confirm(IEnumerable<TemplateSettings> written)
    {
        foreach (var template in written)
        {
            _rendered.Add(template);
            _failures.Remove(template);
        }
    }

    /// <summary>
    /// Reschedules outputs whose write or validation failed, with exponential backoff. A newer output replaces them.
    /// </summary>
    public void Retry(IEnumerable<TemplateOutput> unwritten, TimeSpan now)
    {
        foreach (var (template, text, files) in unwritten)
        {
            var due = now + Retries.After(_failures[template] = _failures.GetValueOrDefault(template) + 1);
            _held[template] = new Held(text, files, due, due);
        }
    }

    private sealed record Held(string? Text, IReadOnlyList<ExtraFile> Files, TimeSpan Due, TimeSpan Deadline);
}
