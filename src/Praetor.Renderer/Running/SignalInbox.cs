using System.Runtime.InteropServices;
using System.Threading.Channels;
using Praetor.Processes.Self;
using Praetor.Renderer.Settings;

namespace Praetor.Renderer.Running;

/// <summary>Receives signals by their numbers, instead of their default actions, until it is disposed.</summary>
internal sealed class SignalInbox : IDisposable
{
    // The signals that programs use to talk to each other; a child gets them.
    private static readonly string[] Forwarded =
    [
        "SIGHUP",
        "SIGINT",
        "SIGQUIT",
        "SIGTERM",
        "SIGUSR1",
        "SIGUSR2",
        "SIGALRM",
        "SIGWINCH",
    ];

    // Further pending signals are dropped, much as the kernel merges identical signals.
    private readonly Channel<int> _received = Channel.CreateBounded<int>(64);
    private readonly Dictionary<int, PosixSignalRegistration> _caught = [];

    public SignalInbox()
    {
        SignalDispositions.RestoreInterrupt();
        SignalDispositions.RestoreHangup();
        Array.ForEach(Forwarded, name => Catch(SignalNames.ParseNumber(name)));
    }

    public ChannelReader<int> Received => _received.Reader;

    /// <summary>Starts catching another signal. Does nothing for 0.</summary>
    /// <exception cref="RendererException">The signal cannot be caught.</exception>
    public void Catch(int number)
    {
        // Windows has only these four, and only under .NET's names.
        PosixSignal? signal = number switch
        {
            1 => PosixSignal.SIGHUP,
            2 => PosixSignal.SIGINT,
            3 => PosixSignal.SIGQUIT,
            15 => PosixSignal.SIGTERM,
            _ => number == 0 || OperatingSystem.IsWindows() ? null : (PosixSignal)number,
        };
        try
        {
            if (signal is { } known && !_caught.ContainsKey(number))
            {
                _caught[number] = PosixSignalRegistration.Create(
                    known,
                    context =>
                    {
                        context.Cancel = true;
                        _received.Writer.TryWrite(number);
                    }
                );
            }
        }
        catch (IOException failure)
        {
            throw new RendererException(
                $"signal {number} cannot be caught: {failure.Message}",
                ExitCode.BadConfiguration
            );
        }
    }

    public void Dispose() => _caught.Values.ToList().ForEach(static registration => registration.Dispose());
}
