using Praetor.Proxy.Resources;
using Xunit;

namespace Praetor.Proxy.Tests.Resources;

/// <summary>
/// The proxy reads certificates, key sets, log formats and response bodies with one method. That method keeps the line
/// ends, because a response body must not change.
/// </summary>
public sealed class ProxyFileTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    [Theory]
    [InlineData("c3a40a", "ä\n")]
    [InlineData("efbbbfc3a40a", "ä\n")]
    [InlineData("fffee4000a00", "ä\n")]
    [InlineData("c3a40d0a", "ä\r\n")]
    public void File_is_read_in_every_encoding(string hex, string text) => Assert.Equal(text, Read(hex));

    [Theory]
    [InlineData("e40a")]
    [InlineData("fffe00d80a00")]
    public void File_with_invalid_bytes_is_rejected(string hex) =>
        Assert.Contains(
            $"{_path}: the text is not valid UTF-8. Save it as UTF-8",
            Assert.Throws<RejectedResourceException>(() => Read(hex)).Message,
            StringComparison.Ordinal
        );

    /// <summary>Bug: the proxy read files of up to 2 GiB.</summary>
    [Fact]
    public void File_above_the_limit_is_rejected()
    {
        using (var file = File.OpenWrite(_path))
        {
            file.SetLength((64 << 20) + 1);
        }

        var rejection = Assert.Throws<RejectedResourceException>(() =>
            EnvoyValues.ReadText(new() { Filename = _path })
        );

        Assert.Contains("the limit is 64 MiB", rejection.Message, StringComparison.Ordinal);
    }

    public void Dispose() => File.Delete(_path);

    private string Read(string hex)
    {
        File.WriteAllBytes(_path, Convert.FromHexString(hex));
        return EnvoyValues.ReadText(new() { Filename = _path });
    }
}
