namespace Praetor.Model.Catalog;

/// <summary>
/// The addresses of a node or a service from which DNS and <c>translate_wan_addrs</c> choose. Across
/// the WAN, the tags <c>wan</c>, <c>wan_ipv4</c> and <c>wan_ipv6</c> each replace their counterpart if they exist.
/// </summary>
/// <param name="Any">The tagged IPv6 address, else the tagged IPv4 address, else the plain address.</param>
/// <param name="IPv4">The tagged IPv4 address, else the plain address, which may be of any kind or empty.</param>
/// <param name="IPv6">The tagged IPv6 address, else the plain address.</param>
public readonly record struct AddressChoice(string Any, string IPv4, string IPv6)
{
    /// <summary>Chooses among the addresses of a node.</summary>
    public static AddressChoice Choose(string plain, IReadOnlyDictionary<string, string>? tagged, bool isAcrossWan) =>
        Choose(plain, tag => tagged?.GetValueOrDefault(tag), isAcrossWan);

    /// <summary>Chooses among the addresses of a service.</summary>
    public static AddressChoice Choose(
        string plain,
        IReadOnlyDictionary<string, ServiceAddress>? tagged,
        bool isAcrossWan
    )
    {
        if (!isAcrossWan || Read("wan") is not { Length: > 0 } wan)
        {
            return Choose(plain, Read, isAcrossWan);
        }

        // The port of the tag "wan" does not belong to the LAN addresses. Agents copy the plain address into the tags
        // of its family, and such a copy must not override the WAN address that the service has registered.
        return Choose(
            wan,
            tag => tag is "wan_ipv4" or "wan_ipv6" && Read(tag) != plain ? Read(tag) : null,
            isAcrossWan
        );

        string? Read(string tag) => tagged?.GetValueOrDefault(tag)?.Address;
    }

    /// <summary>Chooses the port of a service across the WAN. Only the tag <c>wan</c> can replace the port.</summary>
    public static int ChooseWanPort(int plain, IReadOnlyDictionary<string, ServiceAddress>? tagged) =>
        tagged?.GetValueOrDefault("wan") is { Port: > 0 } wan ? wan.Port : plain;

    private static AddressChoice Choose(string plain, Func<string, string?> readTag, bool isAcrossWan)
    {
        var address = FindWan("wan") ?? plain;
        var ipv4 = FindWan("wan_ipv4") ?? Find("lan_ipv4");
        var ipv6 = FindWan("wan_ipv6") ?? Find("lan_ipv6");
        return new(ipv6 ?? ipv4 ?? address, ipv4 ?? address, ipv6 ?? address);

        string? FindWan(string tag) => isAcrossWan ? Find(tag) : null;

        string? Find(string tag) => readTag(tag) is { Length: > 0 } found ? found : null;
    }
}
