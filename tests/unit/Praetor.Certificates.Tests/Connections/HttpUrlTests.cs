using Praetor.Certificates.Connections;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Certificates.Tests.Connections;

public sealed class HttpUrlTests
{
    [Theory]
    [InlineData("http://h/a/../b/./%7e%41%2f//c?%7e=%41#f", "/a/../b/./%7e%41%2f//c?%7e=%41")]
    [InlineData("http://h/x[1]!'()*?{a|b}", "/x[1]!'()*?{a|b}")]
    [InlineData("http://h/é \\%zz?é\r\n b", "/%C3%A9%20%5C%25zz?%C3%A9%0D%0A%20b")]
    [InlineData("HTTP://u:p@ss@h?q", "/?q")]
    [InlineData("http://bücher.test/%41", "/%41")]
    [InlineData("http://ü:ö@h/%41", "/%41")]
    public void Only_invalid_characters_of_a_URL_change(string url, string target) =>
        Assert.Equal(target, HttpUrl.KeepAsWritten(HttpUrl.Parse(url)).PathAndQuery);

    [Fact]
    [FuzzTarget(typeof(HttpUrl))]
    public void Broken_location_is_resolved_or_rejected() =>
        DecoderFuzz.RunTexts(
            ["https://u:p%40@bücher.test:81/a/../%41?q=1#f", "http://[fe80::1%25lo]:81/", "../b?c", "//other"],
            static text =>
            {
                try
                {
                    var url = HttpUrl.KeepAsWritten(HttpUrl.Resolve(new Uri("https://h/a/b"), text));
                    return url.PathAndQuery.Length > 0;
                }
                catch (UnsentRequestException)
                {
                    return false;
                }
            },
            bytesAllowed: 1 << 20
        );

    [Fact]
    public void Zone_of_an_IPv6_address_is_unescaped() =>
        Assert.Equal("fe80::1%lo", HttpUrl.KeepAsWritten(HttpUrl.Parse("http://[fe80::1%25lo]:81/")).IdnHost);

    [Theory]
    [InlineData("/a/../%7e%41/./x?%7e", "https://u@h/%7e%41/x?%7e")]
    [InlineData("c", "https://u@h/a/c")]
    [InlineData("../../..", "https://u@h/")]
    [InlineData("?r", "https://u@h/a/b?r")]
    [InlineData("#f", "https://u@h/a/b?q")]
    [InlineData("//other", "https://other/")]
    [InlineData("\\\\other", "https://u@h/a/%5C%5Cother")]
    [InlineData("http://h/a/../c", "http://h/c")]
    public void Location_is_resolved_without_unescaping(string location, string expected) =>
        Assert.Equal(expected, HttpUrl.Resolve(new Uri("https://u@h/a/b?q"), location).OriginalString);
}
