using System.Globalization;
using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Praetor.Model.Services;

namespace Praetor.Configuration.Definitions;

/// <summary>Validates the services and checks in configuration files.</summary>
internal static class DefinitionBuild
{
    /// <summary>
    /// Returns errors for invalid values such as durations. Consul combines these errors into one message.
    /// </summary>
    public static IEnumerable<string> Unbuildable(RawConfig raw)
    {
        foreach (var check in raw.Get(DefinitionKeys.Checks))
        {
            foreach (var error in Durations(check))
            {
                yield return error;
            }
        }

        foreach (var (name, service) in ListServices(raw))
        {
            foreach (var error in ServiceConversion.ListChecks(service).SelectMany(Durations))
            {
                yield return error;
            }

            if (
                MetadataRules.ValidateService(
                    service.Get(ServiceDefinitionKeys.Kind),
                    service.Get(ServiceDefinitionKeys.Meta)
                ) is
                { } wrongMeta
            )
            {
                yield return $"invalid meta for service {name}: {wrongMeta}";
            }

            if (ServiceConversion.ToDefinition(service).Weights?.ValidateRange() is { } wrongWeights)
            {
                yield return $"Invalid weight definition for service {name}: {wrongWeights}";
            }

            foreach (var mode in ListInvalidGatewayModes(service))
            {
                yield return $"Invalid Mesh Gateway Mode: {GoQuote.Quote(mode)}";
            }

            var port = service.Get(ServiceDefinitionKeys.Port);
            var ports = ServiceConversion.ReadPorts(service);
            if (NamedPorts.Validate(port, ports) is { } wrongPorts)
            {
                yield return $"invalid ports for service {name}: {wrongPorts}";
            }

            if (
                service.Get(ServiceDefinitionKeys.SocketPath).Length > 0
                && (NamedPorts.GetPort(port, ports) != 0 || service.Get(ServiceDefinitionKeys.Address).Length > 0)
            )
            {
                yield return $"service {name} cannot have both socket path {service.Get(ServiceDefinitionKeys.SocketPath)} and address/port";
            }
        }
    }

    /// <summary>Validates the service and check definitions of a built configuration.</summary>
    public static IEnumerable<ConfigProblem> Rejections(AgentConfig config)
    {
        foreach (var check in config.RawChecks.Select(CheckConversion.ToType))
        {
            var name = check.Name.Length > 0 ? check.Name : check.CheckID;
            if (name.Length == 0)
            {
                yield return new("a check needs an id or a name", "checks");
            }
            else if (CheckRules.Validate(check) is { } error)
            {
                yield return new($"check \"{name}\": {error}", "checks");
            }
        }

        foreach (var service in config.Services)
        {
            foreach (var error in Rejections(service))
            {
                yield return new(error, "services");
            }
        }
    }

    /// <summary>Warns about unknown values. They are not errors, because Consul accepts them in a file.</summary>
    public static IEnumerable<string> Warnings(AgentConfig config) =>
        WarnAboutStatuses(config).Concat(WarnAboutKinds(config)).Concat(WarnAboutModes(config));

    private static IEnumerable<string> WarnAboutModes(AgentConfig config) =>
        from it in ListServices(config.Raw)
        where it.Service.Has(ServiceDefinitionKeys.Proxy)
        let fault = ProxyModes.ValidateMode(it.Service.Get(ServiceDefinitionKeys.Proxy).Get(ProxyKeys.Mode))
        where fault is not null
        select $"proxy.mode of service {it.Name} counts as direct: {fault}";

    private static IEnumerable<string> WarnAboutKinds(AgentConfig config) =>
        from service in config.Raw.Get(DefinitionKeys.Services)
        let kind = service.Get(ServiceDefinitionKeys.Kind)
        where kind != "typical" && kind != ServiceConversion.ReadKind(service)
        select $"kind = {GoQuote.Quote(kind)} of a service has no effect: it is not a kind of proxy or gateway";

    private static IEnumerable<string> WarnAboutStatuses(AgentConfig config) =>
        from check in config.RawChecks.Concat(
            ListServices(config.Raw).SelectMany(static it => ServiceConversion.ListChecks(it.Service))
        )
        let status = check.Get(CheckDefinitionKeys.Status)
        where status.Length > 0 && CheckConversion.ReadStatus(check).Length == 0
        select $"status = {GoQuote.Quote(status)} of a check has no effect: it is not passing, warning or critical, so the check begins as critical";

    /// <summary>Lists the services and their sidecars, each with a name for messages.</summary>
    private static IEnumerable<(string Name, RawConfig Service)> ListServices(RawConfig raw)
    {
        foreach (var service in raw.Get(DefinitionKeys.Services))
        {
            var name = service.Get(ServiceDefinitionKeys.Name);
            yield return (name, service);
            if (service.Has(ServiceDefinitionKeys.Sidecar))
            {
                yield return ($"{name} (sidecar_service)", service.Get(ServiceDefinitionKeys.Sidecar));
            }
        }
    }

    private static IEnumerable<string> ListInvalidGatewayModes(RawConfig service)
    {
        var proxy = service.Has(ServiceDefinitionKeys.Proxy)
            ? service.Get(ServiceDefinitionKeys.Proxy)
            : RawConfig.Empty;
        return proxy
            .Get(ProxyKeys.Upstreams)
            .Select(static it => it.Get(UpstreamKeys.MeshGatewayMode))
            .Prepend(proxy.Get(ProxyKeys.MeshGatewayMode))
            .Where(static mode => mode is not ("" or "none" or "local" or "remote"));
    }

    private static IEnumerable<string> Rejections(ServiceDefinition service)
    {
        if (service.Name.Length == 0)
        {
            yield return "service name cannot be empty";
        }

        foreach (var check in (service.Checks ?? []).Concat(service.Connect?.SidecarService?.Checks ?? []))
        {
            if (CheckRules.Validate(check) is { } error)
            {
                yield return $"Failed to validate checks for service \"{service.Name}\": {error}";
            }
        }

        if (service.Connect?.SidecarService is { } sidecar)
        {
            if (sidecar.ID.Length > 0)
            {
                yield return $"service \"{service.Name}\": sidecar_service can't specify an ID";
            }

            if (sidecar.Connect?.SidecarService is not null)
            {
                yield return $"service \"{service.Name}\": A SidecarService cannot have a nested SidecarService";
            }
        }
    }

    private static IEnumerable<string> Durations(RawConfig check)
    {
        var id = check.Get(CheckDefinitionKeys.Id);
        foreach (var key in CheckDefinitionKeys.Schema.Keys)
        {
            if (check.Find(key) is { } value && key.Validate(value.Value) is { } error)
            {
                yield return string.Create(CultureInfo.InvariantCulture, $"check[{id}].{key.Path}: {error}");
            }
        }
    }
}
