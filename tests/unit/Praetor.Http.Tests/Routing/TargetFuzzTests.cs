using Praetor.Foundation.Network;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Http.Tests.Routing;

/// <summary>What stands in a request's first line, broken.</summary>
public sealed class TargetFuzzTests
{
    [Fact]
    [FuzzTarget(typeof(RequestTarget))]
    [FuzzTarget(typeof(QueryParameters))]
    [FuzzTarget(typeof(PathCleaning))]
    public void Decoder_survives_broken_targets() =>
        DecoderFuzz.RunTexts(
            [
                "/v1/kv/a%2Fb/%ff?raw&index=7&wait=1s",
                "http://host:8500/v1/health/service/web?tag=a+b&tag=%C3%A4",
                "/a/../b//c/./?x",
            ],
            static text =>
            {
                if (!RequestTarget.TryParse(text, out var target) || !new QueryParameters().TryParse(target.Query))
                {
                    return false;
                }

                target.IsPrintable();
                var clean = PathCleaning.Clean(target.Path.Span);
                Assert.True(PathCleaning.IsClean(clean.Span));
                UrlText.EscapePath(clean.Span);
                return true;
            }
        );
}
