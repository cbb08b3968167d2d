using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

/// <summary>The settings of the DNS server.</summary>
public sealed partial record DnsConfig
{
    public static DnsConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The DNS servers for names outside of the agent's domains.</summary>
    public required IReadOnlyList<string> Recursors { get; init; }

    internal static DnsConfig Read(ConfigReader read) =>
        new(read)
        {
            Recursors =
            [
                .. read.Get(DnsKeys.Recursors)
                    .SelectMany(static it => it.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)),
            ],
        };
}
