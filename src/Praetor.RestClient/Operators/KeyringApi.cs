using System.Globalization;
using Praetor.Model.Json;
using Praetor.Model.Keyrings;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Operators;

/// <summary>Manages the gossip encryption keys through <c>/v1/operator/keyring</c>.</summary>
public sealed class KeyringApi
{
    private const string Path = "/v1/operator/keyring";

    private readonly ApiTransport _transport;

    internal KeyringApi(ApiTransport transport) => _transport = transport;

    /// <summary>Which keys the members of each pool have.</summary>
    /// <param name="isLocalOnly">Whether to query only the local LAN pool.</param>
    /// <param name="relayFactor">The number of other members that also relay each response.</param>
    public async Task<IReadOnlyList<KeyringResponse>> ListAsync(
        bool isLocalOnly,
        int relayFactor,
        CancellationToken cancellationToken
    )
    {
        var request = Relayed(ApiRequest.Get(Path).WithIf(isLocalOnly, "local-only", "true"), relayFactor);
        return (await _transport.SendAsync(request, cancellationToken)).List<KeyringResponse>().Value;
    }

    /// <summary>Adds a key for decryption.</summary>
    public Task InstallAsync(string key, int relayFactor, CancellationToken cancellationToken) =>
        ChangeAsync(HttpMethod.Post, key, relayFactor, cancellationToken);

    /// <summary>Makes an installed key the primary key, which encrypts messages.</summary>
    public Task UseAsync(string key, int relayFactor, CancellationToken cancellationToken) =>
        ChangeAsync(HttpMethod.Put, key, relayFactor, cancellationToken);

    /// <summary>Removes a key other than the primary key.</summary>
    public Task RemoveAsync(string key, int relayFactor, CancellationToken cancellationToken) =>
        ChangeAsync(HttpMethod.Delete, key, relayFactor, cancellationToken);

    private async Task ChangeAsync(HttpMethod method, string key, int relayFactor, CancellationToken cancellationToken)
    {
        var body = GoJson.Encode(new KeyringKey { Key = key }, GoJson.Compact);
        var request = Relayed(new ApiRequest(method, Path) { Body = body }, relayFactor);
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }

    private static ApiRequest Relayed(ApiRequest request, int relayFactor) =>
        request.WithIf(relayFactor > 0, "relay-factor", relayFactor.ToString(CultureInfo.InvariantCulture));
}
