using Praetor.Commands;
using Xunit;

namespace Praetor.Tests.Commands;

public sealed class ProxyTraceVariablesTests
{
    private const string Otlp = "OTEL_EXPORTER_OTLP_";
    private const string Endpoint = $"{Otlp}ENDPOINT=http://a:1";

    [Theory]
    [InlineData("", null, "")]
    [InlineData(Endpoint, "http://a:1/v1/traces False ", "")]
    [InlineData($"{Endpoint} {Otlp}TRACES_ENDPOINT=http://b/in", "http://b/in False ", "")]
    [InlineData($"{Endpoint} {Otlp}PROTOCOL=grpc {Otlp}HEADERS=a=1", "http://a:1/v1/traces True a=1", "")]
    [InlineData(
        $"{Endpoint} {Otlp}PROTOCOL=grpc {Otlp}TRACES_PROTOCOL=http/protobuf",
        "http://a:1/v1/traces False ",
        ""
    )]
    [InlineData($"{Endpoint} OTEL_TRACES_EXPORTER=none", null, "")]
    [InlineData($"{Endpoint} OTEL_SDK_DISABLED=true", null, "")]
    [InlineData($"{Otlp}ENDPOINT=collector:4318", null, "is not a URL")]
    [InlineData($"{Endpoint} {Otlp}PROTOCOL=http/json", null, "\"http/json\" is not supported")]
    [InlineData($"{Endpoint} OTEL_PROPAGATORS=b3", "http://a:1/v1/traces False ", "only W3C Trace Context")]
    public void Variables_choose_the_collector_or_cause_a_warning(string variables, string? expected, string warning)
    {
        var values = variables
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(static it => it.Split('=', 2))
            .ToDictionary(static it => it[0], static it => it[1]);
        var warnings = "";

        var collector = ProxyTraceVariables.ReadCollector(values.GetValueOrDefault, it => warnings += it);

        Assert.Equal(
            expected,
            collector is null ? null : $"{collector.Address} {collector.UsesGrpc} {collector.Headers}"
        );
        Assert.Equal(warning.Length > 0, warnings.Length > 0);
        Assert.Contains(warning, warnings, StringComparison.Ordinal);
    }
}
