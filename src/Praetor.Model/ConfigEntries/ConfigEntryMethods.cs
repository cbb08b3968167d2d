using Praetor.Model.Rpc;

namespace Praetor.Model.ConfigEntries;

/// <summary>The methods for config entries: <c>ConfigEntry.*</c>.</summary>
public static class ConfigEntryMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Writes a config entry. The reply is false if a check-and-set failed.</summary>
    public static readonly RpcMethod<ConfigEntryRequest, bool> Apply = Family.Add<ConfigEntryRequest, bool>(
        "ConfigEntry.Apply",
        MethodTraits.Write,
        WireCodecs.Flag
    );

    /// <summary>Deletes a config entry.</summary>
    public static readonly RpcMethod<ConfigEntryRequest, ConfigEntryDeleteResponse> Delete = Family.Add<
        ConfigEntryRequest,
        ConfigEntryDeleteResponse
    >("ConfigEntry.Delete", MethodTraits.Write);

    public static readonly RpcMethod<ConfigEntryQuery, ConfigEntryResponse> Get = Family.Add<
        ConfigEntryQuery,
        ConfigEntryResponse
    >("ConfigEntry.Get", MethodTraits.Read, ConfigEntryCodecs.One);

    /// <summary>The config entries of a kind.</summary>
    public static readonly RpcMethod<ConfigEntryQuery, IndexedConfigEntries> List = Family.Add<
        ConfigEntryQuery,
        IndexedConfigEntries
    >("ConfigEntry.List", MethodTraits.Read, ConfigEntryCodecs.OfKind);

    /// <summary>The config entries of several kinds.</summary>
    public static readonly RpcMethod<ConfigEntryListAllRequest, IndexedGenericConfigEntries> ListAll = Family.Add<
        ConfigEntryListAllRequest,
        IndexedGenericConfigEntries
    >("ConfigEntry.ListAll", MethodTraits.Read, ConfigEntryCodecs.OfKinds);

    /// <summary>Returns the settings that config entries define for a service's proxy.</summary>
    public static readonly RpcMethod<ServiceConfigRequest, ServiceConfigResponse> ResolveServiceConfig = Family.Add<
        ServiceConfigRequest,
        ServiceConfigResponse
    >("ConfigEntry.ResolveServiceConfig", MethodTraits.Read, ConfigEntryCodecs.Wrapped<ServiceConfigResponse>());
}
