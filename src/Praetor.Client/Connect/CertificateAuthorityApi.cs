using Praetor.Client.Asking;
using Praetor.Model.Json;
using Praetor.Model.Mesh;

namespace Praetor.Client.Connect;

/// <summary>The certificate authority of the mesh: <c>/v1/connect/ca</c>.</summary>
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

    /// <summary>Replaces the configuration, which may rotate the root.</summary>
    public async Task SetConfigurationAsync(CAConfiguration configuration, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Put(Configuration, GoJson.Encode(configuration, GoJson.Compact));
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }
}
