using System.Net;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ExternalChecks;

/// <summary>The cluster setting that lets the leader run the checks of external nodes.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ExternalCheckSetting
{
    /// <summary>The system metadata has this key only while the feature is on. Commas separate the networks.</summary>
    public const string MetadataKey = "praetor-external-checks";

    // Each connection of a probe searches the whole list.
    private const int NetworksMax = 1000;

    /// <summary>
    /// The networks that the servers may probe, for example <c>10.20.0.0/16</c>. An empty list turns the checks off.
    /// </summary>
    public IReadOnlyList<string>? Networks { get; init; }

    /// <summary>Returns an error text, or null if the setting is valid.</summary>
    public string? Fault()
    {
        if (Networks?.Count > NetworksMax)
        {
            return $"the list can have at most {NetworksMax} networks";
        }

        return Networks?.FirstOrDefault(static it => ParseNetwork(it) is null) is { } invalid
            ? $"{GoQuote.Quote(invalid)} is not a network. Write its first address in the shortest lowercase form and its prefix length, for example 10.20.0.0/16, 10.20.0.5/32 or fd00::/64"
            : null;
    }

    /// <summary>Accepts only the canonical form, because 010.0.0.0/8 or 10.0.0.5/3 is probably a mistake.</summary>
    public static IPNetwork? ParseNetwork(string text) =>
        IPText.TryParseNetwork(text, out var network)
        && !network.BaseAddress.IsIPv4MappedToIPv6
        && network.ToString() == text
            ? network
            : null;
}
