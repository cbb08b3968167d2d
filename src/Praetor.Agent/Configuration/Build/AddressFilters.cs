using System.Globalization;
using System.Net;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;

namespace Praetor.Agent.Configuration.Build;

/// <summary>What the later stages of an address template do with addresses.</summary>
internal static class AddressFilters
{
    /// <summary>The outcome of a stage; null when there is no such filter or its arguments are wrong.</summary>
    public static object? Apply(string filter, IReadOnlyList<string> arguments, object input) =>
        (filter, arguments, input) switch
        {
            ("include", [var by, var value], IReadOnlyList<InterfaceAddress> all) => Matching(all, by, value, true),
            ("exclude", [var by, var value], IReadOnlyList<InterfaceAddress> all) => Matching(all, by, value, false),
            ("sort", [var by], IReadOnlyList<InterfaceAddress> all) => Sorted(all, by),
            ("unique", [var by], IReadOnlyList<InterfaceAddress> all) => Unique(all, by),
            ("limit", [var count], IReadOnlyList<InterfaceAddress> all) when TryCount(count, out var limit) =>
                (IReadOnlyList<InterfaceAddress>)[.. all.Take(limit)],
            ("offset", [var count], IReadOnlyList<InterfaceAddress> all) => From(all, count),
            ("math", [var operation, var value], IReadOnlyList<InterfaceAddress> all) => AddressMath.Apply(
                all,
                operation,
                value
            ),
            ("attr", [var name], IReadOnlyList<InterfaceAddress> all) => all.Count == 0 ? "" : Attribute(all[0], name),
            ("join", [var name, var separator], IReadOnlyList<InterfaceAddress> all) => Joined(all, name, separator),
            _ => null,
        };

    /// <summary>The list from a position on; a negative one counts from the end.</summary>
    private static IReadOnlyList<InterfaceAddress>? From(IReadOnlyList<InterfaceAddress> all, string position) =>
        int.TryParse(position, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var offset)
        && Math.Abs((long)offset) <= all.Count
            ? [.. all.Skip(offset < 0 ? all.Count + offset : offset)]
            : null;

    private static IReadOnlyList<InterfaceAddress>? Matching(
        IReadOnlyList<InterfaceAddress> all,
        string by,
        string value,
        bool wanted
    ) => Matcher(by, value) is { } matches ? [.. all.Where(one => matches(one) == wanted)] : null;

    /// <summary>The test of <c>include</c> and <c>exclude</c>; null if a selector or value is unknown, which must not look like "no match".</summary>
    public static Func<InterfaceAddress, bool>? Matcher(string by, string value) =>
        by.ToLowerInvariant() switch
        {
            "name" when GoPattern.TryRead(value, out var name, out _) => one => name.IsMatch(one.Interface),
            "address" when GoPattern.TryRead(value, out var address, out _) => one =>
                address.IsMatch(one.Address.ToString()),
            "size" when TryCount(value.TrimStart('/'), out var bits) => one => one.PrefixLength == bits,
            "flags" or "flag" when Each(value, OfFlag) is { } flags => one => flags.All(has => has(one)),
            "type" when Each(value, OfType) is { } types => one => types.Any(isOf => isOf(one)),
            "network" when Each(value, OfNetwork) is { } networks => one => networks.Any(isIn => isIn(one)),
            "rfc" or "rfcs" when Each(value, OfRfc) is { } rfcs => one => rfcs.Any(isIn => isIn(one)),
            _ => null,
        };

    /// <summary>The tests of the words between bars; null if one of them has none.</summary>
    private static List<Func<InterfaceAddress, bool>>? Each(
        string value,
        Func<string, Func<InterfaceAddress, bool>?> testOf
    )
    {
        var words = value.ToLowerInvariant().Split('|', StringSplitOptions.TrimEntries);
        var tests = words.Select(testOf).OfType<Func<InterfaceAddress, bool>>().ToList();
        return tests.Count == words.Length ? tests : null;
    }

    private static Func<InterfaceAddress, bool>? OfFlag(string flag) =>
        flag switch
        {
            "up" => static one => one.IsUp,
            "loopback" => static one => one.IsLoopback,
            "forwardable" => static one => AddressBlocks.IsForwardable(one.Address),
            "global unicast" => static one => !IPAddress.IsLoopback(one.Address) && !IsLinkLocal(one.Address),
            "link-local unicast" => static one => IsLinkLocal(one.Address),
            _ => null,
        };

    private static Func<InterfaceAddress, bool>? OfType(string type) =>
        type switch
        {
            "ip" => static _ => true,
            "ipv4" => static one => one.Address.IsIPv4(),
            "ipv6" => static one => !one.Address.IsIPv4(),
            "unix" => static _ => false,
            _ => null,
        };

    private static Func<InterfaceAddress, bool>? OfNetwork(string text) =>
        AddressText.TryParseNetwork(text, out var network) ? one => network.Contains(one.Address) : null;

    private static Func<InterfaceAddress, bool>? OfRfc(string number) =>
        AddressBlocks.OfRfc(number) is { } blocks ? one => blocks.Any(block => block.Contains(one.Address)) : null;

    private static bool IsLinkLocal(IPAddress address) =>
        address.IsIPv6LinkLocal || address.GetAddressBytes() is [169, 254, _, _];

    private static IReadOnlyList<InterfaceAddress>? Sorted(IReadOnlyList<InterfaceAddress> all, string by)
    {
        IEnumerable<InterfaceAddress> sorted = all;
        foreach (var key in by.ToLowerInvariant().Split(',').Reverse())
        {
            Func<InterfaceAddress, string>? value = key.Trim().TrimStart('+', '-') switch
            {
                "name" => one => one.Interface,
                "address" => Bits,
                "type" => one => one.Address.IsIPv4() ? "0" : "1",
                "size" => one => one.PrefixLength.ToString("D3", CultureInfo.InvariantCulture),
                "private" => one => AddressBlocks.IsSpecial(one.Address) ? "0" : "1",
                "default" => one => one.HasDefaultRoute ? "0" : "1",
                _ => null,
            };
            if (value is null)
            {
                return null;
            }

            sorted = key.Trim().StartsWith('-')
                ? sorted.OrderByDescending(value, StringComparer.Ordinal)
                : sorted.OrderBy(value, StringComparer.Ordinal);
        }

        return [.. sorted];
    }

    private static IReadOnlyList<InterfaceAddress>? Unique(IReadOnlyList<InterfaceAddress> all, string by) =>
        by switch
        {
            "name" => [.. all.DistinctBy(one => one.Interface)],
            "address" => [.. all.DistinctBy(one => one.Address)],
            _ => null,
        };

    private static string? Joined(IReadOnlyList<InterfaceAddress> all, string name, string separator)
    {
        var attributes = all.Select(one => Attribute(one, name)).ToList();
        return attributes.Contains(null) ? null : string.Join(separator, attributes);
    }

    private static string? Attribute(InterfaceAddress one, string name) =>
        name.ToLowerInvariant() switch
        {
            "address" => one.Address.ToString(),
            "name" => one.Interface,
            "host" => one.Address.ToString(),
            "mask_bits" => one.PrefixLength.ToString(CultureInfo.InvariantCulture),
            "network" => AddressMath.NetworkOf(one.Address, one.PrefixLength).ToString(),
            "broadcast" when one.Address.IsIPv4() => AddressMath.LastOf(one.Address, one.PrefixLength).ToString(),
            "type" => one.Address.IsIPv4() ? "IPv4" : "IPv6",
            "string" => string.Create(CultureInfo.InvariantCulture, $"{one.Address}/{one.PrefixLength}"),
            _ => null,
        };

    private static bool TryCount(string text, out int count) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out count);

    private static string Bits(InterfaceAddress one) => Convert.ToHexString(one.Address.GetAddressBytes());
}
