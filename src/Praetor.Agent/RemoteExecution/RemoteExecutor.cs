using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Wire;
using Praetor.Model.Events;
using Praetor.Model.Json;
using Praetor.Model.RemoteExecution;

namespace Praetor.Agent.RemoteExecution;

/// <summary>
/// Runs what operators send with <c>consul exec</c>, unless <c>disable_remote_exec</c> is set. <see cref="Requested"/>
/// may be called from any thread and does not wait.
/// </summary>
/// <param name="isEnabled">Whether remote execution is allowed.</param>
/// <param name="reports">Reads jobs and writes reports.</param>
/// <param name="commands">Runs the jobs.</param>
/// <param name="time">For the pauses between reports.</param>
/// <param name="logger">Receives a line for each request.</param>
internal sealed partial class RemoteExecutor(
    bool isEnabled,
    RemoteReports reports,
    ICommandRunner commands,
    TimeProvider time,
    ILogger<RemoteExecutor> logger
)
{
    // Each job is a process, and an operator typically runs one or two. This many jobs can run, and as many can queue.
    // Further jobs are rejected.
    private const int JobsMax = 32;

    private readonly Channel<RemoteExecRequest> _requests = Channel.CreateBounded<RemoteExecRequest>(
        new BoundedChannelOptions(JobsMax) { SingleReader = true }
    );

    /// <summary>Queues the job that an event announces.</summary>
    public void Requested(UserEvent it)
    {
        if (!isEnabled)
        {
            LogDisabled(logger, it.ID);
            return;
        }

        try
        {
            if (!_requests.Writer.TryWrite(GoJson.Decode<RemoteExecRequest>(it.Payload ?? [])))
            {
                LogTooMany(logger, it.ID, JobsMax);
            }
        }
        catch (JsonFormatException malformed)
        {
            LogMalformed(logger, it.ID, malformed.Message);
        }
    }

    /// <summary>Runs the requested commands concurrently, and terminates them when the agent stops.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var running = new List<Task>();
        try
        {
            while (await _requests.Reader.WaitToReadAsync(stopping))
            {
                running.RemoveAll(static job => job.IsCompletedSuccessfully);
                if (running.Count == JobsMax)
                {
                    // The second await propagates a job's cancellation at shutdown. Without it, the loop would spin.
                    await await Task.WhenAny(running);
                }
                else if (_requests.Reader.TryRead(out var request))
                {
                    running.Add(RunAsync(request, stopping));
                }
            }
        }
        finally
        {
            await Task.WhenAll(running);
        }
    }

    private async Task RunAsync(RemoteExecRequest request, CancellationToken stopping)
    {
        try
        {
            if (await reports.ReadJobAsync(request, stopping) is not { } job)
            {
                LogNoJob(logger, request.JobKey);
                return;
            }

            if (!await reports.WriteAsync(request, "ack", [], stopping))
            {
                LogNotReported(logger, request.Session);
                return;
            }

            LogStarts(logger, request.Session);
            await using var output = new RemoteOutput(request, reports, job.Wait.ToTimeSpan(), time, stopping);
            var exitCode = await RunAsync(job, output, stopping);
            await output.EndAsync();
            // If output was lost, the agent reports no exit code. `praetor exec` then fails, so the operator does not
            // mistake the partial output for the complete output.
            if (output.IsLost || !await reports.WriteExitCodeAsync(request, exitCode, stopping))
            {
                LogNotReported(logger, request.Session);
            }
        }
        catch (Exception unexpected)
            when (unexpected is not OperationCanceledException || !stopping.IsCancellationRequested)
        {
            // This is the boundary of a request. A job goes to all agents, and must not crash them.
            LogJobFailed(logger, request.Session, unexpected);
        }
    }

    private async Task<int> RunAsync(RemoteExecJob job, RemoteOutput output, CancellationToken stopping)
    {
        try
        {
            return await commands.RunAsync(job, output.AddAsync, stopping);
        }
        catch (IOException failure)
        {
            // A shell also returns 127 for a command that it cannot find.
            LogNotStarted(logger, failure.Message);
            return 127;
        }
    }

    [LoggerMessage(
        LogLevel.Information,
        "Rejected a remote execution, because disable_remote_exec is set: event_id={Id}"
    )]
    private static partial void LogDisabled(ILogger logger, string id);

    [LoggerMessage(
        LogLevel.Warning,
        "Rejected a remote execution, because {Max} others are already queued: event_id={Id}"
    )]
    private static partial void LogTooMany(ILogger logger, string id, int max);

    [LoggerMessage(
        LogLevel.Warning,
        "A remote execution is skipped, because its event is malformed: event_id={Id} error={Fault}"
    )]
    private static partial void LogMalformed(ILogger logger, string id, string fault);

    [LoggerMessage(LogLevel.Warning, "A remote execution is skipped, because its job cannot be read: key={Key}")]
    private static partial void LogNoJob(ILogger logger, string key);

    [LoggerMessage(LogLevel.Information, "remote exec: session={Session}")]
    private static partial void LogStarts(ILogger logger, string session);

    [LoggerMessage(
        LogLevel.Warning,
        "The results of a remote execution cannot be written. "
            + "The operator has probably stopped `praetor exec`: session={Session}"
    )]
    private static partial void LogNotReported(ILogger logger, string session);

    [LoggerMessage(LogLevel.Warning, "The command of a remote execution cannot be started: error={Reason}")]
    private static partial void LogNotStarted(ILogger logger, string reason);

    [LoggerMessage(
        LogLevel.Error,
        "Unexpected exception in a remote execution; this is a bug, please report it: session={Session}"
    )]
    private static partial void LogJobFailed(ILogger logger, string session, Exception unexpected);
}
