using Praetor.Foundation.Network;
using Praetor.Templates.Functions;

namespace Praetor.Configuration.Build;

/// <summary>
/// The functions of address templates that return the host's addresses. Their selection and order match the observed
/// behavior of Consul 1.7.3 on a host with seven interfaces.
/// </summary>
internal static class AddressSources
{
    /// <summary>Adds the functions, and returns the set.</summary>
    public static FunctionSet AddTo(FunctionSet functions, IReadOnlyList<InterfaceAddress> all) =>
        functions
            .Add("GetAllInterfaces", () => AddressValues.From(all))
            .Add("GetDefaultInterfaces", () => AddressValues.From(all.Where(static one => one.HasDefaultRoute)))
            .Add("GetPrivateInterfaces", () => AddressValues.From(Preferred(all.Where(IsPrivate))))
            .Add("GetPublicInterfaces", () => AddressValues.From(Preferred(all.Where(IsPublic))))
            .Add("GetPrivateIP", () => AddressValues.Joined(Preferred(all.Where(IsPrivate)).Take(1)))
            .Add("GetPublicIP", () => AddressValues.Joined(Preferred(all.Where(IsPublic)).Take(1)))
            .Add("GetPrivateIPs", () => AddressValues.Joined(BySize(all.Where(IsPrivate))))
            .Add("GetPublicIPs", () => AddressValues.Joined(BySize(all.Where(IsPublic))))
            .Add(
                "GetInterfaceIP",
                (string name) =>
                    AddressValues.Joined(
                        Named(all, name)
                            .Where(static one => !one.Address.IsIPv6LinkLocal)
                            .OrderBy(static one => !AddressBlocks.IsForwardable(one.Address))
                            .Take(1)
                    )
            )
            .Add("GetInterfaceIPs", (string name) => AddressValues.Joined(Named(all, name)));

    private static IEnumerable<InterfaceAddress> Named(IReadOnlyList<InterfaceAddress> all, string pattern) =>
        BySize(all.Where(AddressFilters.Matcher("name", pattern)));

    private static bool IsPrivate(InterfaceAddress one) =>
        AddressBlocks.IsForwardable(one.Address) && AddressBlocks.IsSpecial(one.Address);

    private static bool IsPublic(InterfaceAddress one) => !AddressBlocks.IsSpecial(one.Address);

    /// <summary>The addresses of interfaces that are up; those of the interface with the default route first.</summary>
    private static List<InterfaceAddress> Preferred(IEnumerable<InterfaceAddress> addresses) =>
        [.. BySize(addresses).Where(static one => one.IsUp).OrderBy(static one => !one.HasDefaultRoute)];

    /// <summary>IPv4 before IPv6, and the larger network first.</summary>
    private static IEnumerable<InterfaceAddress> BySize(IEnumerable<InterfaceAddress> addresses) =>
        addresses.OrderBy(static one => !one.Address.IsIPv4()).ThenBy(static one => one.PrefixLength);
}
