using Praetor.Http.Serving;
using Xunit;

namespace Praetor.Http.Tests.Serving;

public sealed class RequestRedactionTests
{
    [Theory]
    [InlineData(128, true)]
    [InlineData(129, false)]
    public void Token_is_redacted_and_so_is_the_text_after_an_overlong_token(int length, bool keepsRest)
    {
        var secret = new string('z', length);

        var safe = new RequestRedaction(hidesAnyToken: true).Safe($"before/{secret}/after", secret);

        Assert.StartsWith("before/", safe, StringComparison.Ordinal);
        Assert.DoesNotContain('z', safe);
        Assert.Equal(keepsRest, safe.EndsWith("/after", StringComparison.Ordinal));
    }
}
