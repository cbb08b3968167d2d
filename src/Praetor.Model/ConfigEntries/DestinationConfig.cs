using System.Globalization;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>The addresses and port of a service outside the mesh.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
[ShapedRecord]
public sealed partial record DestinationConfig
{
    /// <summary>The IP addresses and host names of the external service. This field is required.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Addresses { get; init; }

    /// <summary>The port of the external service, from 1 to 65535. This field is required.</summary>
    [JsonField(OmitEmpty = true)]
    public int Port { get; init; }

    internal IEnumerable<string> Faults()
    {
        if (Addresses is not { Count: > 0 } addresses)
        {
            yield return "Destination must contain at least one valid address";
            addresses = [];
        }

        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var address in addresses)
        {
            if (!seen.Add(address))
            {
                yield return $"Duplicate address '{address}' is not allowed";
            }
            else if (Uri.CheckHostName(address) == UriHostNameType.Unknown || address.AsSpan().ContainsAny('[', '/'))
            {
                yield return $"Destination address '{address}' is invalid Could not validate address {address} as an IP or Hostname";
            }
        }

        if (Port is < 1 or > ushort.MaxValue)
        {
            yield return string.Create(CultureInfo.InvariantCulture, $"Invalid Port number {Port}");
        }
    }
}
