using Xunit;

namespace Praetor.Xds.Tests.Sidecars;

public sealed class LaterSettingsTests
{
    private const string Upstream = "'Upstreams':[{'DestinationName':'db','LocalBindPort':9191,'Config':";

    /// <summary>Bug: these settings of Consul 2 were ignored without a message.</summary>
    [Theory]
    [InlineData("'Config':{'envoy_suppress_envoy_headers':true}", "envoy_suppress_envoy_headers")]
    [InlineData("'Config':{'envoy_server_header_name':'web'}", "envoy_server_header_name")]
    [InlineData(Upstream + "{'passive_health_check':{'consecutive_5xx':3}}}]", "consecutive_5xx")]
    [InlineData(Upstream + "{'limits':{'PassiveHealthCheck':{}}}}]", "passive_health_check")]
    public void Unsupported_setting_is_named_in_a_note(string proxy, string key) =>
        Assert.Contains(
            new RenderedSidecar(proxy).State.Notes,
            it => it.Contains($"the setting {key} is ignored", StringComparison.Ordinal)
        );
}
