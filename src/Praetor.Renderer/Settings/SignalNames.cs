using Praetor.Foundation.Text;

namespace Praetor.Renderer.Settings;

/// <summary>The signals that settings can name, with their numbers from signal(7).</summary>
internal static class SignalNames
{
    private static readonly (string Name, int Linux, int Bsd)[] All =
    [
        ("SIGNULL", 0, 0),
        ("SIGHUP", 1, 1),
        ("SIGINT", 2, 2),
        ("SIGQUIT", 3, 3),
        ("SIGILL", 4, 4),
        ("SIGTRAP", 5, 5),
        ("SIGABRT", 6, 6),
        ("SIGIOT", 6, 6),
        ("SIGBUS", 7, 10),
        ("SIGFPE", 8, 8),
        ("SIGKILL", 9, 9),
        ("SIGUSR1", 10, 30),
        ("SIGSEGV", 11, 11),
        ("SIGUSR2", 12, 31),
        ("SIGPIPE", 13, 13),
        ("SIGALRM", 14, 14),
        ("SIGTERM", 15, 15),
        ("SIGCHLD", 17, 20),
        ("SIGCONT", 18, 19),
        ("SIGSTOP", 19, 17),
        ("SIGTSTP", 20, 18),
        ("SIGTTIN", 21, 21),
        ("SIGTTOU", 22, 22),
        ("SIGURG", 23, 16),
        ("SIGXCPU", 24, 24),
        ("SIGXFSZ", 25, 25),
        ("SIGPROF", 27, 27),
        ("SIGWINCH", 28, 28),
        ("SIGIO", 29, 23),
        ("SIGSYS", 31, 12),
    ];

    /// <summary>Returns the signal's number, ignoring case. An empty name gives 0.</summary>
    /// <exception cref="FormatException">There is no such signal.</exception>
    public static int ParseNumber(string name)
    {
        if (name.Length == 0)
        {
            return 0;
        }

        if (Array.Find(All, it => it.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is { Name: not null } found)
        {
            return (OperatingSystem.IsMacOS() ? found.Bsd : found.Linux);
        }

        throw new FormatException(
            $"invalid signal {GoQuote.Quote(name)} - valid signals are [{string.Join(' ', All.Select(static it => it.Name))}]"
        );
    }
}
