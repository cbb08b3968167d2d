using System.Net.Sockets;
using System.Threading.Channels;
using Microsoft.Extensions.Hosting.Systemd;
using Praetor.Foundation.Loops;
using Praetor.Renderer.Commands;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Queries;
using Praetor.Renderer.Vault;
using Praetor.Renderer.Writing;

namespace Praetor.Renderer.Running;

/// <summary>
/// The driver of one configuration. Each round 1. takes the events from the inbox, so that responses which arrive
/// together cause one pass; 2. runs a pass if one is due; 3. writes the outputs that are due, and runs their commands;
/// 4. starts or reloads the child; 5. waits.
/// </summary>
internal sealed class RenderLoop
{
    // Queries wait when the inbox is full. That happens only if thousands of results change while a command runs.
    private const int InboxMax = 4096;
    private const int AwaitedNamesMax = 10;

    private readonly Channel<RenderEvent> _inbox = Channel.CreateBounded<RenderEvent>(InboxMax);
    private readonly WaitNotices _notices = new();
    private readonly RenderSetup _setup;
    private readonly Servers _servers;
    private readonly RendererLog _log;
    private readonly Background _background;
    private readonly QueryTasks _tasks;
    private readonly WriteSchedule _schedule;
    private readonly PassRunner _passes;
    private readonly OutputWriter _writer;
    private readonly SupervisedChild? _child;
    private Task<bool>? _inboxWait;
    private bool _isReady;

    public RenderLoop(RenderSetup setup, Servers servers, RendererLog log)
    {
        (_setup, _servers, _log) = (setup, servers, log);
        var starter = new CommandStarter(setup.Exported, setup.Time);
        _background = new Background(
            log,
            (_, unexpected) => _inbox.Writer.TryComplete(new RendererException(unexpected.Message))
        );
        _tasks = new QueryTasks(servers, _background, _inbox.Writer, log)
        {
            KeepsBodies = Deduplicates,
            FetchesOnce = setup.Flags.IsOnce,
        };
        _schedule = new WriteSchedule([.. setup.Templates.Select(static it => it.Settings)]);
        _passes = new PassRunner(setup, _schedule, _tasks, log);
        _writer = new OutputWriter(setup.Flags, starter, setup.StandardOutput, log);
        _child = setup.Child is { } command ? new SupervisedChild(command, starter, setup.Time, log) : null;
    }

    private bool KeepsWatching => !_setup.Flags.IsOnce && !_setup.Flags.IsParseOnly;

    private bool Deduplicates => KeepsWatching && _setup.Values.IsOn("deduplicate");

    private TimeSpan Now => _setup.Time.GetElapsedTime(0);

    /// <summary>Queues a signal for the child process. Thread-safe.</summary>
    public void Forward(int signal) => _inbox.Writer.TryWrite(new RenderEvent.Signalled(signal));

    /// <summary>
    /// Runs the loop and returns the exit code. It always stops the child, the queries and the sessions first, even
    /// after an error.
    /// </summary>
    /// <exception cref="RendererException">A template, a write, a command or a query has failed.</exception>
    public async Task<int> RunAsync(CancellationToken stopping)
    {
        using var ended = new CancellationTokenSource();
        try
        {
            // The caller must be free to handle signals during the first pass.
            await Task.Yield();
            StartTasks(ended.Token);
            while (true)
            {
                if (await RunRoundAsync(stopping) is { } code)
                {
                    return code;
                }

                await WaitAsync(stopping);
            }
        }
        finally
        {
            var childStopped = _child?.StopAsync() ?? Task.CompletedTask;
            await childStopped.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _tasks.StopAll();
            ended.Cancel();
            await _background.StoppedAsync();
            await childStopped;
        }
    }

    private void StartTasks(CancellationToken ended)
    {
        if (KeepsWatching && TokenRenewal.IsWanted(_setup.Values))
        {
            _tasks.Start(new TokenRenewal(_log));
        }

        foreach (var shared in Deduplicates ? _passes.Share(_servers) : [])
        {
            _background.Run("deduplication", token => shared.RunAsync(_inbox.Writer, token), ended);
        }
    }

    /// <summary>Returns the exit code, or null to continue.</summary>
    private async Task<int?> RunRoundAsync(CancellationToken stopping)
    {
        for (var taken = 0; taken < InboxMax && _inbox.Reader.TryRead(out var next); taken++)
        {
            Take(next);
        }

        if (_child is not null && await _child.ExitCodeAsync() is { } code)
        {
            return code == 0
                ? 0
                : throw new RendererException($"child process exited with code {code}", (ExitCode)code);
        }

        if (_passes.NextDue <= Now)
        {
            _passes.Run(stopping);
        }

        var due = _schedule.TakeDue(Now);
        var outcome = await _writer.WriteAsync(due);
        _schedule.Confirm(due.Except(outcome.Failed).Select(static it => it.Template));
        _schedule.Retry(outcome.Failed, Now);
        _passes.MarkFailed(outcome.Failed.Select(static it => it.Template));
        if (_schedule.IsAllRendered && (!_isReady || outcome.HasChanges))
        {
            await AnnounceAsync(stopping);
        }

        LogWaits();
        if (_setup.Flags.IsParseOnly)
        {
            return 0;
        }

        if (!_setup.Flags.IsOnce || !_passes.IsFinished)
        {
            return null;
        }

        if (!_schedule.IsAllRendered)
        {
            return (int)ExitCode.Failed;
        }

        if (_child is null)
        {
            return 0;
        }

        return null;
    }

    private void Take(RenderEvent next)
    {
        switch (next)
        {
            case RenderEvent.Fetched response:
                _passes.Take(response);
                break;
            case RenderEvent.LockChanged change:
                _passes.Take(change);
                break;
            case RenderEvent.QueryFailed failed
                when failed.Query is TokenRenewal || _setup.Queries.Find(failed.Query) is not null:
                throw new RendererException(failed.Message);
            case RenderEvent.Signalled(var number) when _child?.Signal(number) != true:
                _log.LogSignalIgnored(number);
                break;
        }
    }

    /// <summary>Tells the child, and the first time systemd, that all files are up to date.</summary>
    private async Task AnnounceAsync(CancellationToken stopping)
    {
        if (_setup.Flags.IsOnce)
        {
            // With all templates rendered, this pass only stops their queries.
            _passes.Run(stopping);
        }

        await (_child?.StartOrReloadAsync(stopping) ?? Task.CompletedTask);
        try
        {
            if (!_isReady)
            {
                _isReady = true;
                new SystemdNotifier().Notify(ServiceState.Ready);
            }
        }
        catch (SocketException failure)
        {
            _log.LogSystemdNotNotified(failure.Message);
        }
    }

    private void LogWaits()
    {
        foreach (var template in _setup.Templates.Where(it => _notices.IsDue(it.Queries, Now)))
        {
            var names = template.Queries.Awaited.Order(StringComparer.Ordinal).ToList();
            var more = names.Count > AwaitedNamesMax ? $" and {names.Count - AwaitedNamesMax} more" : "";
            _log.LogTemplateWaits(template.Settings, string.Join(", ", names.Take(AwaitedNamesMax)) + more);
        }
    }

    /// <summary>Waits for an event, the end of the child, or the next time at which something is due.</summary>
    private async Task WaitAsync(CancellationToken stopping)
    {
        var due = new[] { _passes.NextDue, _schedule.NextDue, _notices.NextDue }.Min();
        // Round up, because a timer of less than one millisecond fires immediately.
        var timeout = due is { } at
            ? TimeSpan.FromMilliseconds(Math.Clamp(Math.Ceiling((at - Now).TotalMilliseconds), 0, int.MaxValue))
            : Timeout.InfiniteTimeSpan;
        _inboxWait ??= _inbox.Reader.WaitToReadAsync(CancellationToken.None).AsTask();
        await (
            (Task)Task.WhenAny(_inboxWait, _child?.Ended ?? _inboxWait).WaitAsync(timeout, _setup.Time, stopping)
        ).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stopping.ThrowIfCancellationRequested();
        if (_inboxWait.IsCompleted)
        {
            // It throws if a task has ended with an unexpected exception.
            await _inboxWait;
            _inboxWait = null;
        }
    }
}
