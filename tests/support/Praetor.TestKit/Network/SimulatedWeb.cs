using Praetor.Foundation.Network;

namespace Praetor.TestKit.Network;

/// <summary>
/// Responds to the requests that a server sends to identity providers, and keeps them. By default nothing can be
/// reached.
/// </summary>
public sealed class SimulatedWeb : IWebClient
{
    public Func<WebCall, WebReply> Respond { get; set; } = static _ => throw new IOException("Connection refused");

    /// <summary>Responses are held back until this completes.</summary>
    public Task Released { get; set; } = Task.CompletedTask;

    public List<WebCall> Requests { get; } = [];

    public async Task<WebReply> SendAsync(WebCall request, CancellationToken cancellationToken)
    {
        Requests.Add(request);
        await Released.WaitAsync(cancellationToken);
        return Respond(request);
    }
}
