namespace Praetor.Platform.AutoJoin;

/// <summary>Sends the requests of a provider's SDK over our connections, and reads each answer whole.</summary>
/// <param name="network">Sends the requests, and decides which certificates are trusted.</param>
/// <param name="answerBytesMax">A longer answer is a failure.</param>
internal sealed class BoundedAnswers(HttpMessageInvoker network, int answerBytesMax) : HttpMessageHandler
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
