using Praetor.Agent.Telemetry;
using Xunit;

namespace Praetor.Agent.Tests.Telemetry;

public sealed class OtlpConfigTests
{
    private const string Common = "OTEL_EXPORTER_OTLP_ENDPOINT";

    [Fact]
    public void Nothing_is_sent_without_an_address()
    {
        Assert.Equal((null, null), Read([]));
        Assert.Equal((null, null), Read(new() { [Common] = "collector:4318" }));
    }

    [Fact]
    public void Common_address_gets_the_standard_paths() =>
        Assert.Equal(
            ("http://c:4318/x/v1/metrics", "http://c:4318/x/v1/traces"),
            Read(new() { [Common] = "http://c:4318/x/" })
        );

    [Fact]
    public void Address_for_one_signal_is_used_as_it_is() =>
        Assert.Equal(
            ("http://c/v1/metrics", "https://t/in"),
            Read(new() { [Common] = "http://c", ["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"] = "https://t/in" })
        );

    [Theory]
    [InlineData("OTEL_TRACES_EXPORTER", "none", "http://c/v1/metrics", null)]
    [InlineData("OTEL_METRICS_EXPORTER", "none", null, "http://c/v1/traces")]
    [InlineData("OTEL_SDK_DISABLED", "true", null, null)]
    public void Signals_can_be_switched_off(string variable, string value, string? metrics, string? traces) =>
        Assert.Equal((metrics, traces), Read(new() { [Common] = "http://c", [variable] = value }));

    private static (string? Metrics, string? Traces) Read(Dictionary<string, string> variables)
    {
        var config = OtlpConfig.Read(name => variables.GetValueOrDefault(name));
        return (config.Metrics?.AbsoluteUri, config.Traces?.AbsoluteUri);
    }
}
