using System.Text.Json.Serialization;

namespace Praetor.Client;

// Without an ID, the endpoint removes the whole node. Separate methods keep a missing ID from having that effect.
public partial class CatalogClient
{
    /// <summary>Removes a node with its services and checks. <c>PUT /v1/catalog/deregister</c>.</summary>
    public virtual Task<WriteResult> DeregisterNodeAsync(
        string node,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        DeregisterAsync(
            new(ApiRequest.Require(node)),
            OptionRules.CatalogDeregisterNode.Check(options),
            cancellationToken
        );

    /// <summary>Removes one instance with its checks from a node. <c>PUT /v1/catalog/deregister</c>.</summary>
    public virtual Task<WriteResult> DeregisterServiceAsync(
        string node,
        string serviceId,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(serviceId);
        return DeregisterAsync(
            new(ApiRequest.Require(node), ServiceId: serviceId),
            OptionRules.CatalogDeregisterService.Check(options),
            cancellationToken
        );
    }

    /// <summary>Removes one check from a node. <c>PUT /v1/catalog/deregister</c>.</summary>
    public virtual Task<WriteResult> DeregisterCheckAsync(
        string node,
        string checkId,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(checkId);
        return DeregisterAsync(
            new(ApiRequest.Require(node), CheckId: checkId),
            OptionRules.CatalogDeregisterCheck.Check(options),
            cancellationToken
        );
    }

    private Task<WriteResult> DeregisterAsync(
        CatalogRemoval removal,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        Transport.WriteAsync(
            new ApiRequest(HttpMethod.Put, "catalog/deregister", options)
                .WithJson(removal)
                .WithDatacenterField(Transport.Datacenter),
            cancellationToken
        );
}

internal sealed record CatalogRemoval(
    string Node,
    [property: JsonPropertyName("ServiceID")] string? ServiceId = null,
    [property: JsonPropertyName("CheckID")] string? CheckId = null
);
