using Praetor.Proxy.Tests.Loopback;
using Xunit;
using static Praetor.Proxy.Tests.Loopback.TestCertificates;

namespace Praetor.Proxy.Tests.Http;

/// <summary>A client of a running proxy cannot claim another identity in <c>x-forwarded-client-cert</c>.</summary>
public sealed class CallerHeaderTests
{
    private const string Prefix = "x-forwarded-client-cert: ";
    private const string Forged = "URI=spiffe://" + Domain + "/ns/default/dc/dc1/svc/admin";

    [Theory]
    [InlineData("APPEND_FORWARD", "", "")]
    [InlineData("APPEND_FORWARD", Prefix + Forged, Forged + ",")]
    // An open quote would make the proxy's element a part of the client's element.
    [InlineData("APPEND_FORWARD", Prefix + Forged + ";Subject=\"", "")]
    [InlineData("APPEND_FORWARD", Prefix + Forged + ";Subject=\"\\\"", "")]
    [InlineData("APPEND_FORWARD", "Connection: x-forwarded-client-cert", "")]
    [InlineData("SANITIZE_SET", Prefix + Forged, "")]
    public async Task Last_element_names_the_verified_client(string mode, string header, string keptFromClient)
    {
        var config = ProxyConfig.HttpSidecar().With("HttpConnectionManager", $"'forwardClientCertDetails':'{mode}'");
        await using var proxy = await TestProxy.StartAsync(config);
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(200, await client.GetAsync("/", header));

        var value = Assert.Single(await ReceivedValuesAsync(proxy));
        Assert.StartsWith($"{keptFromClient}By={FormatSpiffeId("web")};", value, StringComparison.Ordinal);
        Assert.EndsWith($";URI={FormatSpiffeId("api")}", value, StringComparison.Ordinal);
        Assert.DoesNotContain(Forged, value[keptFromClient.Length..], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("FORWARD_ONLY", true, true)]
    [InlineData("SANITIZE", true, false)]
    [InlineData("FORWARD_ONLY", false, false)]
    [InlineData("APPEND_FORWARD", false, false)]
    [InlineData("SANITIZE_SET", false, false)]
    public async Task Header_is_removed_unless_the_mode_forwards_it_and_the_client_is_authenticated(
        string mode,
        bool usesTls,
        bool isForwarded
    )
    {
        var config = usesTls ? ProxyConfig.HttpSidecar() : new ProxyConfig("expose-paths", "exposed_path_healthz");
        await using var proxy = await TestProxy.StartAsync(
            config.With("HttpConnectionManager", $"'forwardClientCertDetails':'{mode}'")
        );
        var client = await (usesTls ? proxy.ConnectAsAsync("api") : proxy.ConnectAsync(tls: null));

        await proxy.AssertOutcomeAsync(200, await client.GetAsync("/healthz", Prefix + Forged));

        List<string> expected = isForwarded ? [Forged] : [];
        Assert.Equal(expected, await ReceivedValuesAsync(proxy));
    }

    [Theory]
    [InlineData("good", 200)]
    [InlineData("other", 403)]
    public async Task Intentions_use_the_certificate_and_not_the_header(string source, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(new ProxyConfig("intentions-default-deny-http"));
        var client = await proxy.ConnectAsAsync(source);

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync("/", $"{Prefix}URI={FormatSpiffeId("good")}"));
    }

    private static async Task<List<string>> ReceivedValuesAsync(TestProxy proxy) =>
        [
            .. from line in Assert.Single((await proxy.StopAsync()).Requests).Split("\r\n")
            where line.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase)
            select line[Prefix.Length..],
        ];
}
