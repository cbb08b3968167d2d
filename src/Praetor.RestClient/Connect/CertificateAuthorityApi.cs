using Praetor.Model.Json;
using Praetor.Model.Mesh;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Connect;

/// <summary>Calls the endpoints of the mesh's certificate authority under <c>/v1/connect/ca</c>.</summary>
public sealed class CertificateAuthorityApi
{
    private const string Configuration = "/v1/connect/ca/configuration";

    private readonly ApiTransport _transport;

    internal CertificateAuthorityApi(ApiTransport transport) => _transport = transport;

    /// <summary>The stored configuration, with a private key if one was given.</summary>
    public async Task<CAConfiguration> ConfigurationAsync(ReadOptions options, CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get(Configuration, options), cancellationToken))
            .Record<CAConfiguration>()
            .Value;

    /// <summary>Replaces the configuration, which may rotate the root certificate.</summary>
    public async Task SetConfigurationAsync(CAConfiguration configuration, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Put(Configuration, GoJson.Encode(configuration, GoJson.Compact));
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }

    /// <summary>The ID of the active root certificate, from the leader and not from the agent's cache.</summary>
    public async Task<string> ActiveRootIdAsync(CancellationToken cancellationToken)
    {
        var request = ApiRequest.Get("/v1/connect/ca/roots").With("consistent", "");
        return (await _transport.SendAsync(request, cancellationToken)).Record<WatchedRoots>().Value.ActiveRootID;
    }

    /// <summary>Replaces the active root certificate, which must have the given ID.</summary>
    public async Task RotateAsync(string rootId, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Put("/v1/praetor/ca/rotate").With("root", rootId);
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }

    /// <summary>Reads the root certificates from the agent's cache.</summary>
    public async Task<ReadResult<WatchedRoots>> RootsAsync(ReadOptions options, CancellationToken cancellationToken) =>
        (
            await _transport.SendAsync(ApiRequest.Get("/v1/agent/connect/ca/roots", options), cancellationToken)
        ).Record<WatchedRoots>();

    /// <summary>Reads a service's leaf certificate and private key.</summary>
    public async Task<ReadResult<IssuedCert>> LeafAsync(
        string service,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest.Get("/v1/agent/connect/ca/leaf/" + GoUrl.Segment(service), options);
        return (await _transport.SendAsync(request, cancellationToken)).Record<IssuedCert>();
    }
}
