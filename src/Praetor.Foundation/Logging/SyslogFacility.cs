namespace Praetor.Foundation.Logging;

/// <summary>The syslog facilities, which syslog's rules use to distinguish programs.</summary>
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
    /// Returns the number of a facility such as <c>DAEMON</c> or <c>LOCAL0</c>, ignoring case, or null.
    /// </summary>
    public static int? ParseNumber(string name)
    {
        var upper = name.ToUpperInvariant();
        return upper is ['L', 'O', 'C', 'A', 'L', >= '0' and <= '7' and var digit] ? FirstLocal + (digit - '0')
            : Array.IndexOf(Names, upper) is >= 0 and var number ? number
            : null;
    }
}
