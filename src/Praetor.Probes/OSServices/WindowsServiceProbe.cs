using System.Runtime.InteropServices;
using Praetor.Agent.Checks;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;

namespace Praetor.Probes.OSServices;

/// <summary>Asks the service control manager of Windows whether a service runs. Needs no rights of an administrator.</summary>
/// <remarks>https://learn.microsoft.com/windows/win32/api/winsvc/ns-winsvc-service_status</remarks>
internal sealed partial class WindowsServiceProbe : ICheckProbe
{
    // The numbers of winsvc.h and winerror.h.
    private const int ConnectAccess = 1;
    private const int QueryStatusAccess = 4;
    private const int Stopped = 1;
    private const int Running = 4;
    private const int Paused = 7;
    private const int DoesNotExist = 1060;

    /// <inheritdoc/>
    public CheckKind Kind => CheckKind.OSService;

    /// <inheritdoc/>
    public ValueTask<ProbeResult> ProbeAsync(ProbeRequest request, CancellationToken cancellationToken)
    {
        var name = request.Type.OSService;
        var manager = OpenManager(machine: 0, database: 0, ConnectAccess);
        if (manager == 0)
        {
            return ValueTask.FromResult(LastFailure(name));
        }

        var result = Query(manager, name);
        _ = Close(manager);
        return ValueTask.FromResult(result);
    }

    private static ProbeResult Query(nint manager, string name)
    {
        var service = OpenService(manager, name, QueryStatusAccess);
        if (service == 0)
        {
            return LastFailure(name);
        }

        var result = QueryStatus(service, out var status) != 0 ? ResultOf(name, status.State) : LastFailure(name);
        _ = Close(service);
        return result;
    }

    private static ProbeResult ResultOf(string name, int state) =>
        state switch
        {
            Running => InitSystem.Running(name),
            Stopped => InitSystem.NotRunning(HealthStatus.Critical, name, "stopped"),
            Paused => InitSystem.NotRunning(HealthStatus.Critical, name, "paused"),
            _ => InitSystem.NotRunning(HealthStatus.Warning, name, "changing its state"),
        };

    private static ProbeResult LastFailure(string name)
    {
        var error = Marshal.GetLastPInvokeError();
        var reason =
            error == DoesNotExist ? "does not exist" : $"cannot be queried: {Marshal.GetPInvokeErrorMessage(error)}";
        return new ProbeResult(HealthStatus.Critical, $"Service {GoQuote.Quote(name)} {reason}");
    }

    [LibraryImport("advapi32", EntryPoint = "OpenSCManagerW", SetLastError = true)]
    private static partial nint OpenManager(nint machine, nint database, int access);

    [LibraryImport(
        "advapi32",
        EntryPoint = "OpenServiceW",
        SetLastError = true,
        StringMarshalling = StringMarshalling.Utf16
    )]
    private static partial nint OpenService(nint manager, string name, int access);

    [LibraryImport("advapi32", EntryPoint = "QueryServiceStatus", SetLastError = true)]
    private static partial int QueryStatus(nint service, out Status status);

    [LibraryImport("advapi32", EntryPoint = "CloseServiceHandle")]
    private static partial int Close(nint handle);

    // SERVICE_STATUS. The tail is room for what is not read.
    [StructLayout(LayoutKind.Sequential, Size = 28)]
    private readonly record struct Status(int Type, int State);
}
