namespace Praetor.Client.Models;

/// <summary>One instance of a service.</summary>
public sealed partial class ServiceInstance
{
    /// <summary>
    /// Returns a copy for <see cref="AgentClient.RegisterServiceAsync"/>. The copy has no checks, so the agent keeps
    /// the existing checks unless you set <see cref="RegisterServiceOptions.ReplaceExistingChecks"/>.
    /// </summary>
    public ServiceRegistration ToRegistration()
    {
        var registration = ApiJson.Decode<ServiceRegistration>(ApiJson.Encode(this));
        registration.Name = Name;

        // This drops the fields that only an instance has, such as its indexes.
        registration.AdditionalProperties = AdditionalProperties?.ToDictionary();
        return registration;
    }
}
