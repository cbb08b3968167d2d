using System.Net;
using Praetor.Certificates.Connections;
using Xunit;

namespace Praetor.Certificates.Tests.Connections;

public sealed class HttpRedirectsTests
{
    [Theory]
    [InlineData(RedirectPolicy.None, "/next", "not followed")]
    [InlineData(RedirectPolicy.KeepTls, "http://corp.test/", "not followed")]
    [InlineData(RedirectPolicy.KeepTls, "/next", "Authorization Cookie Host")]
    [InlineData(RedirectPolicy.All, "http://a.corp.test/", "Authorization Cookie")]
    [InlineData(RedirectPolicy.All, "https://othercorp.test/", "")]
    public void Policy_and_location_decide_which_headers_are_sent_again(
        RedirectPolicy policy,
        string location,
        string expected
    )
    {
        var url = new Uri("https://corp.test/");
        using var request = new HttpRequestMessage(HttpMethod.Get, url)
        {
            Headers =
            {
                { "Authorization", "a" },
                { "Cookie", "b" },
                { "Host", "c" },
            },
        };
        using var response = new HttpResponseMessage(HttpStatusCode.Found) { Headers = { { "Location", location } } };

        var isFollowed = new HttpRedirects(policy, url).TryFollow(request, response);

        Assert.Equal(
            expected,
            isFollowed ? string.Join(' ', request.Headers.Select(static it => it.Key)) : "not followed"
        );
    }
}
