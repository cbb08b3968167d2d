using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Model.Catalog;
using Praetor.Model.Services;

namespace Praetor.Configuration.Definitions;

/// <summary>Converts the services of configuration files.</summary>
internal static class ServiceConversion
{
    /// <summary>
    /// Returns <c>checks</c> before <c>check</c>, which is how Consul numbers the checks in a file. Consul's API puts
    /// <c>check</c> first.
    /// </summary>
    public static IEnumerable<RawConfig> ListChecks(RawConfig service) =>
        service.Get(ServiceDefinitionKeys.Checks).Concat(service.Get(ServiceDefinitionKeys.Check));

    public static ServiceDefinition ToDefinition(RawConfig raw) =>
        new()
        {
            Kind = ReadKind(raw),
            ID = raw.Get(ServiceDefinitionKeys.Id),
            Name = raw.Get(ServiceDefinitionKeys.Name),
            Tags = raw.Has(ServiceDefinitionKeys.Tags) ? raw.Get(ServiceDefinitionKeys.Tags) : null,
            Address = raw.Get(ServiceDefinitionKeys.Address),
            TaggedAddresses = TaggedAddresses(raw),
            Meta = raw.Has(ServiceDefinitionKeys.Meta) ? raw.Get(ServiceDefinitionKeys.Meta) : null,
            Port = raw.Get(ServiceDefinitionKeys.Port),
            Ports = ReadPorts(raw),
            SocketPath = raw.Get(ServiceDefinitionKeys.SocketPath),
            Checks = [.. ListChecks(raw).Select(CheckConversion.ToType)],
            Weights = new Weights
            {
                Passing = raw.Get(ServiceDefinitionKeys.WeightPassing),
                Warning = raw.Get(ServiceDefinitionKeys.WeightWarning),
            },
            Token = raw.Get(ServiceDefinitionKeys.Token),
            EnableTagOverride = raw.Get(ServiceDefinitionKeys.EnableTagOverride),
            Locality =
                raw.Has(ServiceDefinitionKeys.Region) || raw.Has(ServiceDefinitionKeys.Zone)
                    ? new Locality
                    {
                        Region = raw.Get(ServiceDefinitionKeys.Region),
                        Zone = raw.Get(ServiceDefinitionKeys.Zone),
                    }
                    : null,
            Proxy = raw.Has(ServiceDefinitionKeys.Proxy)
                ? ProxyConversion.ToProxy(raw.Get(ServiceDefinitionKeys.Proxy))
                : null,
            Connect =
                raw.Has(ServiceDefinitionKeys.Native) || raw.Has(ServiceDefinitionKeys.Sidecar)
                    ? new ServiceConnect
                    {
                        Native = raw.Get(ServiceDefinitionKeys.Native),
                        SidecarService = raw.Has(ServiceDefinitionKeys.Sidecar)
                            ? ToSidecar(raw.Get(ServiceDefinitionKeys.Sidecar))
                            : null,
                    }
                    : null,
        };

    /// <summary>A sidecar without weights does not get the default weights, because it inherits those of its service.</summary>
    private static ServiceDefinition ToSidecar(RawConfig raw) =>
        raw.Has(ServiceDefinitionKeys.WeightPassing) || raw.Has(ServiceDefinitionKeys.WeightWarning)
            ? ToDefinition(raw)
            : ToDefinition(raw) with
            {
                Weights = null,
            };

    /// <summary>As in Consul, a service of an unknown kind is an ordinary service.</summary>
    public static string ReadKind(RawConfig service) =>
        service.Get(ServiceDefinitionKeys.Kind) is var kind
        && kind
            is ServiceKinds.ConnectProxy
                or ServiceKinds.MeshGateway
                or ServiceKinds.TerminatingGateway
                or ServiceKinds.IngressGateway
                or ServiceKinds.ApiGateway
            ? kind
            : ServiceKinds.Typical;

    public static IReadOnlyList<NamedPort>? ReadPorts(RawConfig service) =>
        service.Get(ServiceDefinitionKeys.Ports) is { Count: > 0 } ports ? [.. ports.Select(ToPort)] : null;

    private static NamedPort ToPort(RawConfig raw) =>
        new()
        {
            Name = raw.Get(NamedPortKeys.Name),
            Port = raw.Get(NamedPortKeys.Port),
            Default = raw.Get(NamedPortKeys.Default),
        };

    private static SortedList<string, ServiceAddress>? TaggedAddresses(RawConfig raw)
    {
        if (!raw.Has(ServiceDefinitionKeys.TaggedAddresses))
        {
            return null;
        }

        var tagged = new SortedList<string, ServiceAddress>(StringComparer.Ordinal);
        foreach (var (name, address) in raw.Get(ServiceDefinitionKeys.TaggedAddresses))
        {
            tagged.Add(
                name,
                new ServiceAddress
                {
                    Address = address.Get(ServiceAddressKeys.Address),
                    Port = address.Get(ServiceAddressKeys.Port),
                }
            );
        }

        return tagged;
    }
}
