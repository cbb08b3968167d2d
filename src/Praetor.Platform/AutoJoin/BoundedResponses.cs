namespace Praetor.Platform.AutoJoin;

/// <summary>Sends the requests of a provider's SDK over our connections, and reads each answer whole.</summary>
/// <param name="network">Sends the requests, and decides which certificates are trusted.</param>
/// <param name="responseBytesMax">A longer answer is a failure.</param>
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
