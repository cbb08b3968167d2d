using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Agents;

/// <summary>Downloads an agent's diagnostic data without decoding it, for troubleshooting.</summary>
public sealed class DebugApi
{
    private readonly ApiTransport _transport;

    internal DebugApi(ApiTransport transport) => _transport = transport;

    /// <summary>Copies a response body to a stream, without a timeout.</summary>
    /// <param name="target">The path with its parameters.</param>
    public async Task CopyAsync(string target, Stream destination, CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get(target), destination, cancellationToken)).RequireOk();
}
