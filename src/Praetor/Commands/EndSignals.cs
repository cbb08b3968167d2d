using System.Runtime.InteropServices;
using Praetor.Platform.Processes;

namespace Praetor.Commands;

/// <summary>Calls a command at SIGINT and SIGTERM, instead of ending the process, until it is disposed.</summary>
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
