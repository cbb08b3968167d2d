using System.Runtime.Versioning;
using System.ServiceProcess;
using Microsoft.Extensions.Hosting.WindowsServices;

namespace Praetor.Platform.Processes;

/// <summary>
/// Reports the state of this process to the service control manager of Windows, and handles its stop request.
/// </summary>
[SupportedOSPlatform("windows")]
public sealed class WindowsService : ServiceBase
{
    // ERROR_PROCESS_ABORTED of winerror.h: "The process terminated unexpectedly."
    private const int ProcessAborted = 1067;

    // More than an agent takes to hand over leadership, leave its pools and finish its requests.
    private static readonly TimeSpan StopTimeMax = TimeSpan.FromMinutes(1);

    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _stopRequested = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ManualResetEventSlim _ended = new();

    // Windows ignores the name of a service that has a process of its own.
    private WindowsService() => (ServiceName, CanShutdown, AutoLog) = ("Consul", true, false);

    /// <summary>
    /// Runs a program: as a service if the service control manager started this process, and directly otherwise.
    /// </summary>
    /// <param name="program">Returns the exit code.</param>
    /// <param name="stop">Asks the program to exit; called at most once.</param>
    public static Task<int> RunAsync(Func<Task<int>> program, Action stop) =>
        WindowsServiceHelpers.IsWindowsService() ? new WindowsService().ServeAsync(program, stop) : program();

    protected override void OnStart(string[] args) => _started.SetResult();

    protected override void OnStop()
    {
        RequestAdditionalTime(StopTimeMax);
        OnShutdown();
    }

    // The service is reported as stopped when this returns.
    protected override void OnShutdown()
    {
        _stopRequested.TrySetResult();
        _ended.Wait();
    }

    private async Task<int> ServeAsync(Func<Task<int>> program, Action stop)
    {
        // Run returns when the service has stopped, or if the service control manager cannot be reached. It disposes of
        // the service.
        var dispatching = Task.Factory.StartNew(
            () => Run(this),
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
        if (await Task.WhenAny(_started.Task, dispatching) == dispatching)
        {
            await dispatching;
            return await program();
        }

        var running = program();
        var isStopRequested = await Task.WhenAny(running, _stopRequested.Task) != running;
        if (isStopRequested)
        {
            stop();
        }

        var exitCode = await running;
        _ended.Set();

        // A server that stops without leaving has exit code 1. Reported as a failure, it would be restarted by the
        // recovery actions.
        if (!isStopRequested)
        {
            ExitCode = exitCode == 0 ? 0 : ProcessAborted;
            Stop();
        }

        await dispatching;
        return exitCode;
    }
}
