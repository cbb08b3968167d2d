using Amazon.Runtime;

namespace Praetor.Platform.AutoJoin;

/// <summary>Makes a client of the AWS SDK send its requests over our connections.</summary>
/// <param name="network">Sends the requests, and decides which certificates are trusted.</param>
/// <param name="answerBytesMax">A longer answer is a failure.</param>
internal sealed class AwsConnections(HttpMessageInvoker network, int answerBytesMax) : HttpClientFactory
{
    public override HttpClient CreateHttpClient(IClientConfig clientConfig) =>
        new(new Forwarder(network, answerBytesMax));

    public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => false;

    private sealed class Forwarder(HttpMessageInvoker network, int answerBytesMax) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var answer = await network.SendAsync(request, cancellationToken);
            await answer.Content.LoadIntoBufferAsync(answerBytesMax, cancellationToken);
            return answer;
        }
    }
}
