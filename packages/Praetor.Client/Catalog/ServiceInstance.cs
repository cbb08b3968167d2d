namespace Praetor.Client.Models;

/// <summary>One instance of a service.</summary>
public sealed partial class ServiceInstance
{
    /// <summary>
    /// Returns a copy for <see cref="AgentClient.RegisterServiceAsync"/>. The copy has no checks, so the agent keeps
    /// the existing checks unless you set <see cref="RegisterServiceOptions.ReplaceExistingChecks"/>.
    /// It also lacks the tagged addresses that the agent derives from the address and the port, such as <c>lan_ipv4</c>.
    /// </summary>
    public ServiceRegistration ToRegistration()
    {
        var registration = ApiJson.Decode<ServiceRegistration>(ApiJson.Encode(this));
        registration.Name = Name;
        registration.TaggedAddresses = registration.TaggedAddresses?.Where(it => !IsDerived(it)).ToDictionary();

        // This drops the fields that only an instance has, such as its indexes.
        registration.AdditionalProperties = AdditionalProperties?.ToDictionary();
        return registration;
    }

    private bool IsDerived(KeyValuePair<string, ServiceAddress> tagged) =>
        tagged.Key is "lan_ipv4" or "wan_ipv4" or "lan_ipv6" or "wan_ipv6"
        && (tagged.Value.Address, tagged.Value.Port)
            == (Address, Ports?.FirstOrDefault(static it => it.Default is true)?.Port ?? Port);
}
