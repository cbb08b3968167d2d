using System.Runtime.InteropServices;
using System.Runtime.Versioning;

namespace Praetor.Platform.Processes;

/// <summary>Reports the state of this process to the service control manager of Windows, and takes its request to stop.</summary>
/// <remarks>https://learn.microsoft.com/windows/win32/services/service-programs</remarks>
[SupportedOSPlatform("windows")]
public sealed partial class WindowsService
{
    // The numbers of winsvc.h and winerror.h.
    private const int OwnProcess = 0x10;
    private const int Stopped = 1;
    private const int StopPending = 3;
    private const int Running = 4;
    private const int ControlStop = 1;
    private const int ControlShutdown = 5;
    private const int AcceptsStopAndShutdown = 0x1 | 0x4;
    private const int ServiceSpecificError = 1066;

    // More than an agent takes to hand over leadership, leave its pools and finish its requests.
    private const int StopMillisecondsMax = 60_000;

    private readonly TaskCompletionSource<bool> _isConnected = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _stopRequested = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // Fields, so that the delegates live as long as Windows may call them.
    private readonly StartCallback _onStart;
    private readonly ControlCallback _onControl;
    private nint _statusHandle;

    private WindowsService() => (_onStart, _onControl) = (OnStart, OnControl);

    /// <summary>Runs a program: as a service if the service control manager started this process, and directly otherwise.</summary>
    /// <param name="program">Returns the exit code.</param>
    /// <param name="stop">Asks the program to end; called at most once.</param>
    public static async Task<int> RunAsync(Func<Task<int>> program, Action stop)
    {
        var service = new WindowsService();
        new Thread(service.Dispatch) { IsBackground = true, Name = "service control" }.Start();
        return await service._isConnected.Task ? await service.ServeAsync(program, stop) : await program();
    }

    private async Task<int> ServeAsync(Func<Task<int>> program, Action stop)
    {
        Report(new Status { State = Running, ControlsAccepted = AcceptsStopAndShutdown });
        var running = program();
        var isStopRequested = await Task.WhenAny(running, _stopRequested.Task) != running;
        if (isStopRequested)
        {
            Report(
                new Status
                {
                    State = StopPending,
                    CheckPoint = 1,
                    WaitHint = StopMillisecondsMax,
                }
            );
            stop();
        }

        // A server that stops without leaving has exit code 1. Reported as a failure, it would be restarted by the recovery actions.
        var exitCode = await running;
        var hasFailed = exitCode != 0 && !isStopRequested;
        Report(
            hasFailed
                ? new Status
                {
                    State = Stopped,
                    Error = ServiceSpecificError,
                    ExitCode = exitCode,
                }
                : new Status { State = Stopped }
        );
        return exitCode;
    }

    // The call returns when the service has stopped, or with an error if this process is no service.
    private void Dispatch()
    {
        // Pairs of name and entry point, ended by zeros. The name of a service with a process of its own is ignored.
        var name = Marshal.StringToHGlobalUni("");
        _ = StartDispatcher([name, Marshal.GetFunctionPointerForDelegate(_onStart), 0, 0]);
        Marshal.FreeHGlobal(name);
        _isConnected.TrySetResult(false);
    }

    private void OnStart(int count, nint arguments)
    {
        // The first argument is the name of the service.
        _statusHandle = RegisterHandler(
            Marshal.ReadIntPtr(arguments),
            Marshal.GetFunctionPointerForDelegate(_onControl)
        );
        _isConnected.TrySetResult(_statusHandle != 0);
    }

    private void OnControl(int control)
    {
        if (control is ControlStop or ControlShutdown)
        {
            _stopRequested.TrySetResult();
        }
    }

    private void Report(Status status) => _ = SetStatus(_statusHandle, status with { Type = OwnProcess });

    [LibraryImport("advapi32", EntryPoint = "StartServiceCtrlDispatcherW")]
    private static partial int StartDispatcher(ReadOnlySpan<nint> table);

    [LibraryImport("advapi32", EntryPoint = "RegisterServiceCtrlHandlerW")]
    private static partial nint RegisterHandler(nint name, nint handler);

    [LibraryImport("advapi32", EntryPoint = "SetServiceStatus")]
    private static partial int SetStatus(nint handle, in Status status);

    private delegate void StartCallback(int count, nint arguments);

    private delegate void ControlCallback(int control);

    // SERVICE_STATUS.
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Status(
        int Type,
        int State,
        int ControlsAccepted,
        int Error,
        int ExitCode,
        int CheckPoint,
        int WaitHint
    );
}
