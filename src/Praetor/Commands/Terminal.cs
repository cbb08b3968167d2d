using Microsoft.Win32.SafeHandles;
using Praetor.Cli.Output;

namespace Praetor.Commands;

/// <summary>Opens the standard streams, and decides which escape sequences the outputs get.</summary>
internal static class Terminal
{
    /// <summary>
    /// Wraps an output stream. It counts as a terminal only if <c>TERM</c> is set. Otherwise, as in a Windows console,
    /// escape sequences may be unsupported.
    /// </summary>
    public static CommandOutput OutputOf(Stream stream, bool isRedirected) =>
        new(stream)
        {
            IsTerminal = !isRedirected && Environment.GetEnvironmentVariable("TERM") is not (null or "" or "dumb"),
            EscapesControls = !isRedirected,
            AllowsColour = Environment.GetEnvironmentVariable("NO_COLOR") is null or "",
        };

    /// <summary>
    /// Opens a Unix terminal directly, or returns null for any other output. A <see cref="Console"/> stream would first
    /// write the escape sequence for keypad mode, which would end up in the result of <c>$(docker exec -t NAME consul
    /// kv get KEY)</c>.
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
