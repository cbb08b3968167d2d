namespace Praetor.Foundation.Logging;

/// <summary>The facilities of syslog: by them its rules tell programs apart.</summary>
public static class SyslogFacility
{
    private const int FirstLocal = 16;

    // In the order of their numbers, RFC 5424, section 6.2.1.
    private static readonly string[] Names =
    [
        "KERN",
        "USER",
        "MAIL",
        "DAEMON",
        "AUTH",
        "SYSLOG",
        "LPR",
        "NEWS",
        "UUCP",
        "CRON",
        "AUTHPRIV",
        "FTP",
    ];

    /// <summary>
    /// The number of a facility by its name, in any case: <c>DAEMON</c>, <c>LOCAL0</c>; null if there is none.
    /// </summary>
    public static int? NumberOf(string name)
    {
        var upper = name.ToUpperInvariant();
        return upper is ['L', 'O', 'C', 'A', 'L', >= '0' and <= '7' and var digit] ? FirstLocal + (digit - '0')
            : Array.IndexOf(Names, upper) is >= 0 and var number ? number
            : null;
    }
}
