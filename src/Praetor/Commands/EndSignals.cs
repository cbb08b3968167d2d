using System.Runtime.InteropServices;
using Praetor.Processes.Self;

namespace Praetor.Commands;

/// <summary>
/// Until it is disposed, handles SIGINT and SIGTERM with a callback instead of terminating the process.
/// </summary>
internal sealed class EndSignals : IDisposable
{
    private readonly PosixSignalRegistration _interrupt;
    private readonly PosixSignalRegistration _terminate;

    public EndSignals(Action ended)
    {
        SignalDispositions.RestoreInterrupt();
        _interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, End);
        _terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, End);

        void End(PosixSignalContext signal)
        {
            signal.Cancel = true;
            ended();
        }
    }

    public void Dispose()
    {
        _interrupt.Dispose();
        _terminate.Dispose();
    }
}
