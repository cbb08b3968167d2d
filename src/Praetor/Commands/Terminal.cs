using Microsoft.Win32.SafeHandles;
using Praetor.Cli.Output;

namespace Praetor.Commands;

/// <summary>Opens the standard streams, and decides which escape sequences the outputs get.</summary>
internal static class Terminal
{
    /// <summary>
    /// Without TERM, as in the consoles of Windows, it is unknown whether escape sequences are understood.
    /// </summary>
    public static CommandOutput OutputOf(Stream stream, bool isRedirected) =>
        new(stream)
        {
            IsTerminal = !isRedirected && Environment.GetEnvironmentVariable("TERM") is not (null or "" or "dumb"),
            EscapesControls = !isRedirected,
            AllowsColour = Environment.GetEnvironmentVariable("NO_COLOR") is null or "",
        };

    /// <summary>
    /// Opens an output that is a terminal; null for any other. The streams of <see cref="Console"/> would first send
    /// the sequence that switches the keypad's mode, and it would become a part of
    /// <c>$(docker exec -t NAME consul kv get KEY)</c>.
    /// </summary>
    public static Stream? TryOpen(int descriptor, bool isRedirected) =>
        isRedirected || OperatingSystem.IsWindows()
            ? null
            : new FileStream(new SafeFileHandle(descriptor, ownsHandle: false), FileAccess.Write, bufferSize: 0);

    /// <summary>
    /// Opens standard input. Reading a terminal through <see cref="Console"/> turns the terminal's echo off until the
    /// runtime exits. The echo would stay off after <c>join -</c>, whose process is replaced by the agent.
    /// </summary>
    public static Stream OpenInput() =>
        Console.IsInputRedirected || OperatingSystem.IsWindows()
            ? Console.OpenStandardInput()
            : new FileStream(new SafeFileHandle(0, ownsHandle: false), FileAccess.Read, bufferSize: 0);
}
