using System.Globalization;

namespace Praetor.Dns.Messages;

/// <summary>The names of record types, in metrics and traces.</summary>
internal static class RecordTypeNames
{
    /// <summary>
    /// The name that IANA has given it; <c>TYPE</c> and the number for rare ones (RFC 3597 section 5).
    /// </summary>
    public static string Text(this RecordType type) =>
        (ushort)type switch
        {
            1 => "A",
            2 => "NS",
            5 => "CNAME",
            6 => "SOA",
            12 => "PTR",
            15 => "MX",
            16 => "TXT",
            28 => "AAAA",
            33 => "SRV",
            35 => "NAPTR",
            43 => "DS",
            48 => "DNSKEY",
            64 => "SVCB",
            65 => "HTTPS",
            252 => "AXFR",
            255 => "ANY",
            257 => "CAA",
            var other => string.Create(CultureInfo.InvariantCulture, $"TYPE{other}"),
        };
}
