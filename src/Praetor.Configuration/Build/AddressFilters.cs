using System.Globalization;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Configuration.Build;

/// <summary>The functions of address templates that filter, sort and format addresses.</summary>
internal static class AddressFilters
{
    /// <summary>
    /// Adds the functions, and returns the set. Each throws a <see cref="TemplateException"/> for an argument that it
    /// does not know.
    /// </summary>
    public static FunctionSet AddTo(FunctionSet functions) =>
        functions
            .Add("include", static (string by, string value, object? all) => Filter(all, it => Included(it, by, value)))
            .Add(
                "exclude",
                static (string by, string value, object? all) =>
                    Filter(all, it => it.Except(it.Where(Matcher(by, value))))
            )
            .Add("sort", static (string by, object? all) => Filter(all, it => Sorted(it, by)))
            .Add("unique", static (string by, object? all) => Filter(all, it => Unique(it, by)))
            .Add(
                "limit",
                static (nint count, object? all) =>
                    Filter(
                        all,
                        it => count < 0 ? throw Unsupported("limit", $"{count}") : it.Take(int.CreateSaturating(count))
                    )
            )
            .Add("offset", static (nint offset, object? all) => Filter(all, it => From(it, offset)))
            .Add(
                "math",
                static (string operation, string value, object? all) =>
                    Filter(
                        all,
                        it =>
                            AddressMath.Apply(it, operation, value) ?? throw Unsupported("math", $"{operation} {value}")
                    )
            )
            .Add(
                "attr",
                static (string name, object? all) =>
                    AddressValues.Read(all) is [var first, ..] ? Attribute(first, name) : ""
            )
            .Add(
                "join",
                static (string name, string separator, object? all) =>
                    string.Join(separator, AddressValues.Read(all).Select(one => Attribute(one, name)))
            );

    private static GoList Filter(
        object? input,
        Func<IReadOnlyList<InterfaceAddress>, IEnumerable<InterfaceAddress>> filter
    ) => AddressValues.From(filter(AddressValues.Read(input)));

    /// <summary>The list from a position on; a negative one counts from the end.</summary>
    private static IEnumerable<InterfaceAddress> From(IReadOnlyList<InterfaceAddress> all, nint offset) =>
        offset >= -all.Count && offset <= all.Count
            ? all.Skip((int)(offset < 0 ? all.Count + offset : offset))
            : throw new TemplateException($"the offset is outside of the list of {all.Count} addresses");

    /// <summary>With several networks or RFCs, the result is grouped in their order, as in Consul.</summary>
    private static IEnumerable<InterfaceAddress> Included(
        IReadOnlyList<InterfaceAddress> all,
        string by,
        string value
    ) =>
        Alternatives(by, value) is { } alternatives
            ? alternatives.SelectMany(isIn => all.Where(isIn)).Distinct()
            : all.Where(Matcher(by, value));

    /// <summary>Returns the predicate for <c>include</c> and <c>exclude</c>.</summary>
    /// <exception cref="TemplateException">
    /// The selector is unknown or its value wrong, which must not look like "no match".
    /// </exception>
    public static Func<InterfaceAddress, bool> Matcher(string by, string value) =>
        by.ToLowerInvariant() switch
        {
            "name" when GoPattern.TryRead(value, out var name, out _) => one => name.IsMatch(one.Interface),
            "address" when GoPattern.TryRead(value, out var address, out _) => one =>
                address.IsMatch(one.Address.ToString()),
            "size" when TryCount(value.TrimStart('/'), out var bits) => one => one.PrefixLength == bits,
            "flags" or "flag" => AddressFlags.Matcher(Words(value)),
            "type" => MatchAny(Each(value, "type", MatchType)),
            _ => Alternatives(by, value) is { } alternatives
                ? MatchAny(alternatives)
                : throw Unsupported("selector", $"{by} {value}"),
        };

    private static List<Func<InterfaceAddress, bool>>? Alternatives(string by, string value) =>
        by.ToLowerInvariant() switch
        {
            "network" => Each(value, "network", MatchNetwork),
            "rfc" or "rfcs" => Each(value, "RFC", MatchRfc),
            _ => null,
        };

    private static Func<InterfaceAddress, bool> MatchAny(List<Func<InterfaceAddress, bool>> tests) =>
        one => tests.Exists(matches => matches(one));

    /// <summary>Returns a predicate for each alternative in a value such as <c>a|b</c>.</summary>
    private static List<Func<InterfaceAddress, bool>> Each(
        string value,
        string kind,
        Func<string, Func<InterfaceAddress, bool>?> testOf
    ) => [.. Words(value).Select(word => testOf(word) ?? throw Unsupported(kind, word))];

    private static string[] Words(string value) => value.ToLowerInvariant().Split('|', StringSplitOptions.TrimEntries);

    private static Func<InterfaceAddress, bool>? MatchType(string type) =>
        type switch
        {
            "ip" => static _ => true,
            "ipv4" => static one => one.Address.IsIPv4(),
            "ipv6" => static one => !one.Address.IsIPv4(),
            "unix" => static _ => false,
            _ => null,
        };

    private static Func<InterfaceAddress, bool>? MatchNetwork(string text) =>
        IPText.TryParseNetwork(text, out var network) ? one => network.Contains(one.Address) : null;

    private static Func<InterfaceAddress, bool>? MatchRfc(string number) =>
        AddressBlocks.FindByRfc(number) is { } blocks ? one => blocks.Any(block => block.Contains(one.Address)) : null;

    private static IEnumerable<InterfaceAddress> Sorted(IReadOnlyList<InterfaceAddress> all, string by)
    {
        IEnumerable<InterfaceAddress> sorted = all;
        foreach (var key in by.ToLowerInvariant().Split(',').Reverse())
        {
            Func<InterfaceAddress, string> value = key.Trim().TrimStart('+', '-') switch
            {
                "name" => one => one.Interface,
                "address" => Bits,
                "type" => one => one.Address.IsIPv4() ? "0" : "1",
                "size" => one => one.PrefixLength.ToString("D3", CultureInfo.InvariantCulture),
                "private" => one => AddressBlocks.IsSpecial(one.Address) ? "0" : "1",
                "default" => one => one.HasDefaultRoute ? "0" : "1",
                _ => throw Unsupported("sort order", key),
            };
            sorted = key.Trim().StartsWith('-')
                ? sorted.OrderByDescending(value, StringComparer.Ordinal)
                : sorted.OrderBy(value, StringComparer.Ordinal);
        }

        return sorted;
    }

    private static IEnumerable<InterfaceAddress> Unique(IReadOnlyList<InterfaceAddress> all, string by) =>
        by is "name" or "address" ? all.DistinctBy(one => Attribute(one, by)) : throw Unsupported("attribute", by);

    /// <summary>One property of an address as text, such as <c>address</c> or <c>mask_bits</c>.</summary>
    /// <exception cref="TemplateException">The name is unknown.</exception>
    public static string Attribute(InterfaceAddress one, string name) =>
        name.ToLowerInvariant() switch
        {
            "address" => one.Address.ToString(),
            "name" => one.Interface,
            "host" => one.Address.ToString(),
            "mask_bits" => one.PrefixLength.ToString(CultureInfo.InvariantCulture),
            "network" => AddressMath.GetFirstAddress(one.Address, one.PrefixLength).ToString(),
            "broadcast" when one.Address.IsIPv4() => AddressMath
                .GetLastAddress(one.Address, one.PrefixLength)
                .ToString(),
            "first_usable" => AddressMath.FindUsable(one).First.ToString(),
            "last_usable" => AddressMath.FindUsable(one).Last.ToString(),
            "netmask" => AddressMath
                .GetFirstAddress(AddressMath.GetLastAddress(one.Address, 0), one.PrefixLength)
                .ToString(),
            "type" => one.Address.IsIPv4() ? "IPv4" : "IPv6",
            "string" => string.Create(CultureInfo.InvariantCulture, $"{one.Address}/{one.PrefixLength}"),
            _ => throw Unsupported("attribute", name),
        };

    private static TemplateException Unsupported(string kind, string value) =>
        new($"unsupported {kind} {GoQuote.Quote(value)}");

    private static bool TryCount(string text, out int count) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out count);

    private static string Bits(InterfaceAddress one) => Convert.ToHexString(one.Address.GetAddressBytes());
}
