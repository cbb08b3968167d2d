using Microsoft.Extensions.Logging;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Queries;
using Praetor.Renderer.Settings;
using Praetor.Renderer.Sharing;

namespace Praetor.Renderer.Running;

/// <summary>
/// Runs passes for the render loop: executes the templates, offers their outputs to the schedule, and starts and stops
/// queries.
/// </summary>
internal sealed class PassRunner(RenderSetup setup, WriteSchedule schedule, QueryTasks tasks, ILogger log)
{
    // By default an agent accepts 200 connections from one address, and each query needs one.
    private const int QueriesWithoutWarning = 128;

    // A pass is wasted while queries lack their first responses. The next pass therefore waits at least this long for
    // them, which leaves most of the CPU time for decoding.
    private static readonly TimeSpan GatheringMin = TimeSpan.FromMilliseconds(25);
    private const int GatheringPerPassTime = 3;

    private readonly Dictionary<TemplateQueries, TemplateLock> _locks = [];
    private readonly HashSet<TemplateSettings> _failed = [];
    private TimeSpan _gatheredAt;
    private bool _hasNews = true;
    private bool _hasWarned;

    /// <summary>When the next pass is due; null if nothing has changed since the last.</summary>
    public TimeSpan? NextDue =>
        !_hasNews ? null
        : setup.Queries.HasAllResponses ? TimeSpan.Zero
        : _gatheredAt;

    /// <summary>Whether every template has been rendered, or has an error that no pending response can fix.</summary>
    public bool IsFinished =>
        setup.Templates.All(it =>
            schedule.IsRendered(it.Settings) || (_failed.Contains(it.Settings) && it.Queries.Awaited.Count == 0)
        );

    /// <summary>
    /// Makes each template use the responses of its lock's holder, until this process acquires the lock.
    /// </summary>
    public List<TemplateLock> Share(Servers servers)
    {
        foreach (var alike in setup.Templates.GroupBy(static it => it.Settings.Text))
        {
            var shared = new TemplateLock(alike.Key, servers, log);
            alike.ToList().ForEach(template => _locks[template.Queries] = shared);
            Take(new RenderEvent.LockChanged(shared, IsHeld: false));
        }

        return [.. _locks.Values.Distinct()];
    }

    public void Take(RenderEvent.Fetched response) =>
        _hasNews |= setup.Queries.Accept(response.Query, response.Value, response.Body);

    public void Take(RenderEvent.LockChanged change)
    {
        foreach (
            var (queries, shared) in _locks.Where(it =>
                it.Value == change.Lock && (it.Key.SharedSource is null) != change.IsHeld
            )
        )
        {
            queries.SharedSource = change.IsHeld ? null : shared.CreateQuery;
            _hasNews = true;
        }
    }

    /// <summary>Notes templates whose files could not be written.</summary>
    public void MarkFailed(IEnumerable<TemplateSettings> templates) => _failed.UnionWith(templates);

    /// <exception cref="RendererException">A template whose errors are fatal has failed.</exception>
    public void Run(CancellationToken stopping)
    {
        var began = setup.Time.GetElapsedTime(0);
        _hasNews = false;
        _failed.Clear();
        foreach (var template in setup.Templates)
        {
            if (setup.Flags.IsOnce && schedule.IsRendered(template.Settings))
            {
                template.Queries.Release();
            }
            else
            {
                schedule.Offer(template.Settings, Execute(template, stopping), began, template.Files);
            }
        }

        var ended = setup.Time.GetElapsedTime(0);
        _gatheredAt = ended + GatheringMin + ((ended - began) * GatheringPerPassTime);
        if (!setup.Flags.IsParseOnly)
        {
            SettleQueries();
        }
    }

    private string? Execute(LoadedTemplate template, CancellationToken stopping)
    {
        string? text = null;
        try
        {
            text = setup.Execute(template, stopping);
        }
        catch (RendererException failure) when (!template.Settings.IsErrorFatal)
        {
            log.LogTemplateFailed(failure.Message);
            _failed.Add(template.Settings);
        }

        // Publish even after an error, so that the other processes report it too instead of waiting.
        if (template.Queries is { Awaited.Count: 0, SharedSource: null } queries)
        {
            _locks.GetValueOrDefault(queries)?.Publish(queries.Used);
        }

        return text;
    }

    private void SettleQueries()
    {
        var (started, stopped) = setup.Queries.Settle(setup.Templates.SelectMany(static it => it.Queries.Used));
        stopped.ForEach(tasks.Stop);
        started.ForEach(tasks.Start);
        if (tasks.FetchesOnce)
        {
            setup.Templates.SelectMany(static it => it.Queries.AwaitedAgain).ToList().ForEach(tasks.Resume);
        }
        else if (setup.Queries.Count > QueriesWithoutWarning && !_hasWarned)
        {
            _hasWarned = true;
            log.LogManyQueries(setup.Queries.Count);
        }
    }
}
