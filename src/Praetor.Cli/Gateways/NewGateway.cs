using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Praetor.Cli.Connect.Proxies;
using Praetor.Cli.Running;
using Praetor.Cli.Services;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;

namespace Praetor.Cli.Gateways;

/// <summary>A gateway as the flags of <c>gateway add</c> describe it. Its ID is its name.</summary>
internal sealed record NewGateway : INewInstance
{
    /// <summary>One of <see cref="ServiceKinds"/>, which is also the kind of the gateway's config entry.</summary>
    public required string Kind { get; init; }

    public required string Name { get; init; }

    public required long Port { get; init; }

    /// <summary>The services to which the gateway forwards.</summary>
    public IReadOnlyList<string> Services { get; init; } = [];

    /// <summary>Each instance of an API gateway keeps its certificate on its own host.</summary>
    public GatewayCertificate? Certificate { get; init; }

    /// <summary>The files that the gateway reads if it does not use the copy that <c>gateway add</c> installs.</summary>
    public (string Chain, string Key)? OwnPaths { get; init; }

    public HostAndPort? WanAddress { get; init; }

    /// <summary>Whether the agent advertises an IPv6 address. The gateway's check then uses IPv6, as its clients do.</summary>
    public bool IsIPv6Node { get; init; }

    public string ProxyCheckId => $"service:{Name}";

    public IEnumerable<IPEndPoint> ProxyAddresses => [new(IPAddress.Any, (int)Port)];

    /// <summary>Returns an error if the flags are invalid, or null.</summary>
    public string? Fault() =>
        this switch
        {
            _ when !NewService.IsName(Name) || Name.Length > ProxyUnit.IdLengthMax =>
                $"The name must consist of up to {ProxyUnit.IdLengthMax} lowercase letters, digits, '-' and '_', and must begin and end with a letter or digit.",
            _ when !Services.All(it => NewService.IsName(it) && it != Name) =>
                "-service must be the name of another service, in lowercase letters, digits, '-' and '_'.",
            { Port: < 1 or > ushort.MaxValue } => "Pass -port with a number between 1 and 65535.",
            { Kind: ServiceKinds.ApiGateway, Services.Count: not 1 } => "An API gateway needs exactly one -service.",
            { Kind: ServiceKinds.TerminatingGateway, Services: [] } =>
                "A terminating gateway needs at least one -service.",
            { Kind: ServiceKinds.MeshGateway, Services: not [] } => "A mesh gateway does not accept -service.",
            { Kind: not ServiceKinds.ApiGateway, Certificate: not null } =>
                "Only an API gateway accepts -cert and -key.",
            { Kind: not ServiceKinds.MeshGateway, WanAddress: not null } => "Only a mesh gateway accepts -wan-address.",
            { WanAddress.Host: "" } => "-wan-address must have the form HOST:PORT.",
            _ => null,
        };

    public AclToken TokenFor(string node)
    {
        var token = new AclToken { Description = ServiceTokens.DescribeGateway(Name, node) };
        if (Kind == ServiceKinds.ApiGateway)
        {
            return token with
            {
                TemplatedPolicies =
                [
                    new()
                    {
                        TemplateName = "builtin/api-gateway",
                        TemplateVariables = new() { Name = Name },
                    },
                ],
            };
        }

        // A terminating gateway presents the leaf certificates of its services, so it needs their identities.
        return token with
        {
            ServiceIdentities =
            [
                .. Services.Prepend(Name).Select(static it => new AclServiceIdentity { ServiceName = it }),
            ],
            Policies =
                Kind == ServiceKinds.MeshGateway ? [new() { Name = GatewayConfig.FormatPolicyName(Name) }] : null,
        };
    }

    // The keys belong to Consul's API, and must not follow the names of these properties.
#pragma warning disable CA1507
    public byte[] Definition(string token)
    {
        var definition = new JsonObject
        {
            ["Kind"] = Kind,
            ["Name"] = Name,
            ["Port"] = Port,
            ["Token"] = token,
            ["Meta"] = new JsonObject { [NewService.MetaKey] = RegisteredInstance.DeriveFingerprint(token) },
            ["Check"] = new JsonObject
            {
                ["Name"] = $"{Kind} listening",
                ["TCP"] = IsIPv6Node ? $"[::1]:{Port}" : $"127.0.0.1:{Port}",
                ["Interval"] = "10s",
            },
        };
        if (WanAddress is { } wan)
        {
            definition["TaggedAddresses"] = new JsonObject
            {
                ["wan"] = new JsonObject { ["Address"] = wan.Host, ["Port"] = wan.Port },
            };
        }

        return Encoding.UTF8.GetBytes(definition.ToJsonString());
    }
#pragma warning restore CA1507

    /// <summary><see cref="GatewayConfig"/> compares the services.</summary>
    public Differences CompareWith(RegisteredInstance existing)
    {
        var wan = existing.Service.TaggedAddresses?.GetValueOrDefault("wan");
        return new Differences()
            .Compare("the kind", existing.Service.Kind, Kind)
            .Compare("-port", existing.Service.Port, Port)
            .Compare("-wan-address", wan is null ? null : new HostAndPort(wan.Address, wan.Port), WanAddress);
    }

    public IEnumerable<string> Describe(string unit)
    {
        yield return $"  Gateway:   {unit} is listening on port {Port}";
        var source = Kind == ServiceKinds.ApiGateway ? Name : "SOURCE";
        foreach (var service in Services)
        {
            yield return $"  Service:   {service}. To allow the calls, run `praetor intention create {source} {service}`.";
        }
    }
}
