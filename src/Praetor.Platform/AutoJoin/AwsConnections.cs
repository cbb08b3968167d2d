using Amazon.Runtime;

namespace Praetor.Platform.AutoJoin;

/// <summary>Makes a client of the AWS SDK send its requests over our connections.</summary>
/// <param name="network">Sends the requests, and decides which certificates are trusted.</param>
/// <param name="responseBytesMax">A longer response makes the request fail.</param>
internal sealed class AwsConnections(HttpMessageInvoker network, int responseBytesMax) : HttpClientFactory
{
    public override HttpClient CreateHttpClient(IClientConfig clientConfig) =>
        new(new BoundedResponses(network, responseBytesMax));

    public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => false;
}
