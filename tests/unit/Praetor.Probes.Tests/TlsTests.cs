using Praetor.Agent.Checks;
using Praetor.Certificates.Trust;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Probes.Tests;

/// <summary>
/// What checks over TLS verify, and what they say when they do not accept a certificate.
/// </summary>
public sealed class TlsTests
{
    private static readonly TimeSpan Valid = TimeSpan.FromDays(10);
    private static readonly TimeSpan Expired = TimeSpan.FromDays(1);

    public static TheoryData<string, string, string> Rejections =>
        new()
        {
            { "web.internal", "web.internal", "x509: certificate signed by unknown authority" },
            { "web.internal", "other.internal", "x509: certificate is valid for web.internal, not other.internal" },
            {
                "web.internal",
                "",
                "x509: cannot validate certificate for 127.0.0.1 because it doesn't contain any IP SANs"
            },
            { "", "web.internal", "x509: certificate relies on legacy Common Name field, use SANs instead" },
        };

    [Theory]
    [MemberData(nameof(Rejections))]
    public async Task A_certificate_that_is_not_accepted_is_explained_with_the_error_text_of_Go(
        string certified,
        string expected,
        string reason
    )
    {
        await using var server = new TlsServer(certified.Length > 0 ? certified : null, Valid);
        var http = new CheckType { Http = $"https://{server.Address}/", TlsServerName = expected };
        Assert.Equal(
            (HealthStatus.Critical, $"Get \"{http.Http}\": tls: failed to verify certificate: {reason}"),
            await Probing.RunAsync(new HttpProbe(TimeProvider.System, static () => null), http)
        );
        var tcp = new CheckType
        {
            Tcp = server.Address,
            TcpUseTls = true,
            TlsServerName = expected,
        };
        Assert.Equal(
            (HealthStatus.Critical, $"tls: failed to verify certificate: {reason}"),
            await Probing.RunAsync(new TcpProbe(TimeProvider.System, static () => null), tcp)
        );
    }

    [Fact]
    public async Task An_expired_certificate_is_called_expired()
    {
        await using var server = new TlsServer("web.internal", Expired);
        var type = new CheckType { Http = $"https://{server.Address}/", TlsServerName = "web.internal" };
        var (status, output) = await Probing.RunAsync(new HttpProbe(TimeProvider.System, static () => null), type);
        Assert.Equal(HealthStatus.Critical, status);
        Assert.Contains(
            "x509: certificate has expired or is not yet valid: current time ",
            output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_handshake_asks_for_the_checks_server_name_and_the_request_for_its_host()
    {
        await using var server = new TlsServer("web.internal", Valid);
        var type = new CheckType
        {
            Http = $"https://{server.Address}/",
            TlsServerName = "web.internal",
            TlsSkipVerify = true,
            Header = new SortedList<string, IReadOnlyList<string>?>(StringComparer.Ordinal)
            {
                ["Host"] = ["public.example"],
            },
        };
        Assert.Equal(
            HealthStatus.Passing,
            (await Probing.RunAsync(new HttpProbe(TimeProvider.System, static () => null), type)).Status
        );
        Assert.Equal("web.internal", server.AskedFor);
        Assert.Contains("Host: public.example\r\n", server.Request, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Host_header_does_not_affect_certificate_verification()
    {
        await using var server = new TlsServer("public.example", Valid);
        var type = new CheckType
        {
            Http = $"https://localhost:{server.Address.Split(':')[1]}/",
            Header = new SortedList<string, IReadOnlyList<string>?>(StringComparer.Ordinal)
            {
                ["Host"] = ["public.example"],
            },
        };
        var (_, output) = await Probing.RunAsync(new HttpProbe(TimeProvider.System, static () => null), type);
        Assert.EndsWith(
            "x509: certificate is valid for public.example, not localhost",
            output,
            StringComparison.Ordinal
        );
        Assert.Equal("localhost", server.AskedFor);
    }

    [Fact]
    public async Task Probe_uses_the_CAs_and_server_name_of_the_agent_when_it_is_given_them()
    {
        await using var server = new TlsServer("agent.internal", Valid);
        var agent = new AgentTls(
            Certificate: null,
            CertificateTrust.FromPem(server.Certificate.ExportCertificatePem()),
            "agent.internal"
        );
        var type = new CheckType { Http = $"https://{server.Address}/" };
        Assert.Equal(
            HealthStatus.Passing,
            (await Probing.RunAsync(new HttpProbe(TimeProvider.System, () => agent), type)).Status
        );
        Assert.Equal("agent.internal", server.AskedFor);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Server_without_TLS_is_critical_with_the_handshake_error_of_Go(bool isHttp)
    {
        await using var server = new LocalServer(static _ => LocalServer.Response("400 Bad Request", ""));
        var (probe, type) = isHttp
            ? (
                (ICheckProbe)new HttpProbe(TimeProvider.System, static () => null),
                new CheckType { Http = $"https://{server.Address}/" }
            )
            : (
                new TcpProbe(TimeProvider.System, static () => null),
                new CheckType { Tcp = server.Address, TcpUseTls = true }
            );
        var (status, output) = await Probing.RunAsync(probe, type);
        Assert.Equal(HealthStatus.Critical, status);
        Assert.EndsWith("tls: first record does not look like a TLS handshake", output, StringComparison.Ordinal);
    }
}
