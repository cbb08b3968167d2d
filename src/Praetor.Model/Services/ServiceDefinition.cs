using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;

namespace Praetor.Model.Services;

/// <summary>A service as clients of the agent and configuration files define it.</summary>
[WireRecord]
[JsonRecord(
    DecodesItself = true,
    GoType = "struct { EnableTagOverrideSnake bool \"json:\\\"enable_tag_override\\\"\"; "
        + "TaggedAddressesSnake map[string]structs.ServiceAddress \"json:\\\"tagged_addresses\\\"\"; *structs.Alias }"
)]
public sealed partial record ServiceDefinition
{
    /// <inheritdoc cref="NodeService.Kind"/>
    [JsonField(GoType = "structs.ServiceKind")]
    public string Kind { get; init; } = "";

    /// <summary>The ID of the instance, which must be unique on the node. The default is the service's name.</summary>
    public string ID { get; init; } = "";

    /// <summary>The name of the service. The name is required, except in <c>SidecarService</c>.</summary>
    public string Name { get; init; } = "";

    /// <inheritdoc cref="NodeService.Tags"/>
    public IReadOnlyList<string>? Tags { get; init; }

    /// <inheritdoc cref="NodeService.Address"/>
    public string Address { get; init; } = "";

    /// <inheritdoc cref="NodeService.TaggedAddresses"/>
    [JsonField(Aliases = ["tagged_addresses"])]
    public IReadOnlyDictionary<string, ServiceAddress>? TaggedAddresses { get; init; }

    /// <inheritdoc cref="NodeService.Meta"/>
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <inheritdoc cref="NodeService.Port"/>
    public int Port { get; init; }

    /// <inheritdoc cref="NodeService.Ports"/>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<NamedPort>? Ports { get; init; }

    /// <inheritdoc cref="NodeService.SocketPath"/>
    public string SocketPath { get; init; } = "";

    /// <summary>One health check for the instance.</summary>
    public CheckType? Check { get; init; }

    /// <summary>Several health checks for the instance.</summary>
    [JsonField(GoType = "structs.CheckTypes")]
    public IReadOnlyList<CheckType>? Checks { get; init; }

    /// <inheritdoc cref="NodeService.Weights"/>
    public Weights? Weights { get; init; }

    /// <summary>
    /// The ACL token with which the agent writes the registration to the catalog. The default is the token of the
    /// request.
    /// </summary>
    public string Token { get; init; } = "";

    /// <inheritdoc cref="NodeService.EnableTagOverride"/>
    [JsonField(Aliases = ["enable_tag_override"])]
    public bool EnableTagOverride { get; init; }

    /// <inheritdoc cref="NodeService.Locality"/>
    public Locality? Locality { get; init; }

    /// <inheritdoc cref="NodeService.Proxy"/>
    public ConnectProxyConfig? Proxy { get; init; }

    /// <inheritdoc cref="NodeService.Connect"/>
    public ServiceConnect? Connect { get; init; }
}
