namespace Praetor.Cli.Tls;

/// <summary>How long a new certificate may be valid.</summary>
internal static class CertificateDays
{
    // A thousand years. Certificates cannot name a time after the year 9999.
    private const long Max = 365_000;

    /// <summary>What is wrong with a number of days; null if nothing is.</summary>
    public static string? Validate(long days) => days is < 0 or > Max ? $"-days must be between 0 and {Max}" : null;
}
