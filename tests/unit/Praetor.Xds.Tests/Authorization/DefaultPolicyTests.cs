using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace Praetor.Xds.Tests.Authorization;

public sealed class DefaultPolicyTests
{
    /// <summary>
    /// Bug: with <c>default_policy = "deny"</c> and ACLs not enabled, proxies admitted every client. Consul's proxies
    /// deny them.
    /// </summary>
    [Theory]
    [InlineData("acl { enabled = false }", true)]
    [InlineData("acl { default_policy = \"deny\" }", false)]
    [InlineData("acl { default_policy = \"deny\", enabled = true }", false)]
    [InlineData("acl { default_policy = \"deny\" } default_intention_policy = \"allow\"", true)]
    [InlineData("default_intention_policy = \"deny\"", false)]
    public async Task Proxies_follow_the_default_policy_also_without_ACLs(string config, bool allows)
    {
        await using var lone = new LoneAgent(TimeProvider.System, servers: null, hasAcls: false, "-hcl", config);
        var seams = new XdsSeams
        {
            CountProxies = null,
            HasIPv6 = false,
            Time = TimeProvider.System,
            Random = new Random(1),
            Loggers = NullLoggerFactory.Instance,
        };

        Assert.Equal(allows, XdsServer.BuildAgentSettings(lone.Agent, seams).AllowsByDefault);
    }
}
