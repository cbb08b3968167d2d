namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Sends the requests of a cloud provider's SDK over Praetor's connections, and reads each response completely, up to a
/// size limit.
/// </summary>
/// <param name="network">Sends the requests, and decides which certificates are trusted.</param>
/// <param name="responseBytesMax">A longer response makes the request fail.</param>
internal sealed class BoundedResponses(HttpMessageInvoker network, int responseBytesMax) : HttpMessageHandler
{
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var response = await network.SendAsync(request, cancellationToken);
        await response.Content.LoadIntoBufferAsync(responseBytesMax, cancellationToken);
        return response;
    }
}
