using System.Text;
using Praetor.Foundation.Network;

namespace Praetor.Registrator.Tests;

/// <summary>Has one page, at the path <c>/zone</c>.</summary>
internal sealed class FakeWeb : IWebClient
{
    public Task<WebReply> SendAsync(WebCall request, CancellationToken cancellationToken) =>
        Task.FromResult(
            new WebReply(
                request.Url.AbsolutePath == "/zone" ? 200 : 404,
                Encoding.UTF8.GetBytes("""{"a":{"b":"north"}}""")
            )
        );
}
