using Envoy.Config.Rbac.V3;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Authorization;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Tls;
using Xunit;

namespace Praetor.Proxy.Tests.Authorization;

/// <summary>
/// A client cannot bypass a deny rule by making its regular expression too costly. This test runs without a proxy,
/// because using up the budget takes a second of CPU time, which can exceed a response deadline on a busy host.
/// </summary>
public sealed class RegexBudgetTests
{
    // The expression matches no value of this test. With the long value, the proxy gives up before it knows that.
    private const string DenyRule = """
        { "action": "DENY", "policies": { "consul-intentions-layer7-0": {
          "principals": [{ "any": true }],
          "permissions": [{ "header": { "name": "x-a", "safeRegexMatch": { "regex": "(.*a){200}[bc]" } } }]
        } } }
        """;

    [Theory]
    [InlineData(10, false)]
    [InlineData(50_000, true)]
    public void Request_is_denied_if_a_regular_expression_exceeds_its_budget(int length, bool isDenied)
    {
        var rules = new AccessRules(TestTables.Json.Parse<RBAC>(DenyRule));
        var request = new RequestAttributes("GET", "/", new HeaderDictionary { ["x-a"] = new string('a', length) });

        var denial = rules.Authorize(DownstreamIdentity.Anonymous, "web", request);

        Assert.Equal(isDenied, denial is not null);
    }
}
