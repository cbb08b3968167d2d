using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.RestClient;
using Xunit;

namespace Praetor.Cli.Tests.Connecting;

/// <summary>
/// Which agents are trusted. TLS happens below the handler that other tests replace, so here a socket of this host
/// responds to one request each time.
/// </summary>
public sealed class TlsTests : IDisposable
{
    private readonly X509Certificate2 _certificate = SelfSigned("server.dc1.consul");
    private readonly string _caFile = Path.GetTempFileName();
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public TlsTests()
    {
        File.WriteAllText(_caFile, _certificate.ExportCertificatePem());
        _listener.Start();
    }

    public void Dispose()
    {
        _listener.Dispose();
        File.Delete(_caFile);
        _certificate.Dispose();
    }

    [Fact]
    public async Task Agent_is_trusted_if_its_CA_is_in_the_CA_file()
    {
        var tls = new ClientTlsSettings { CAFile = _caFile, ServerName = "server.dc1.consul" };

        Assert.Equal("leader", await RequestAsync(tls));
    }

    /// <summary>Bug: both server names aborted the command with a stack trace.</summary>
    [Fact]
    public async Task Server_name_may_be_an_IPv6_address_but_must_be_valid()
    {
        Assert.Equal("leader", await RequestAsync(new ClientTlsSettings { CAFile = _caFile, ServerName = "::1" }));

        var tls = new ClientTlsSettings { ServerName = "a/b" };
        using var client = new ApiClient(new ClientSettings { Address = "https://127.0.0.1:1", Tls = tls });
        var rejected = await Assert.ThrowsAsync<ApiException>(() =>
            client.Status.LeaderAsync(TestContext.Current.CancellationToken)
        );
        Assert.Contains("is not a host name", rejected.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_agent_of_an_unknown_CA_is_rejected()
    {
        var rejected = await Assert.ThrowsAsync<ApiException>(() =>
            RequestAsync(new ClientTlsSettings { ServerName = "server.dc1.consul" })
        );

        Assert.EndsWith(
            "tls: failed to verify certificate: x509: certificate signed by unknown authority",
            rejected.Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_agent_with_a_certificate_for_another_name_is_rejected()
    {
        var tls = new ClientTlsSettings { CAFile = _caFile, ServerName = "server.dc2.consul" };

        await Assert.ThrowsAsync<ApiException>(() => RequestAsync(tls));
    }

    [Fact]
    public async Task Any_agent_is_trusted_if_verification_is_disabled()
    {
        Assert.Equal("leader", await RequestAsync(new ClientTlsSettings { Verify = false }));
    }

    [Fact]
    public async Task Agent_without_TLS_is_not_reported_as_a_certificate_error()
    {
        using var client = new ApiClient(new ClientSettings { Address = $"https://{_listener.LocalEndpoint}" });
        var requesting = client.Status.LeaderAsync(TestContext.Current.CancellationToken);
        using var connection = await _listener.AcceptSocketAsync();
        await connection.SendAsync("HTTP/1.1 400 Bad Request\r\n\r\n"u8.ToArray());

        var rejected = await Assert.ThrowsAsync<ApiException>(() => requesting);

        Assert.EndsWith("http: server gave HTTP response to HTTPS client", rejected.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Error_for_a_missing_CA_file_names_its_path()
    {
        var settings = new ClientSettings
        {
            Address = "https://127.0.0.1:1",
            Tls = new ClientTlsSettings { CAFile = "/nowhere/ca.pem" },
        };

        var rejected = Assert.Throws<ApiException>(() => new ApiClient(settings).Dispose());

        Assert.Equal("Error loading CA File: open /nowhere/ca.pem: no such file or directory", rejected.Message);
    }

    private async Task<string> RequestAsync(ClientTlsSettings tls)
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        using var client = new ApiClient(
            new ClientSettings { Address = $"https://{_listener.LocalEndpoint}", Tls = tls }
        );
        var responding = RespondOnceAsync(cancellationToken);
        var leader = await client.Status.LeaderAsync(cancellationToken);
        await responding;
        return leader;
    }

    private async Task RespondOnceAsync(CancellationToken cancellationToken)
    {
        using var connection = await _listener.AcceptTcpClientAsync(cancellationToken);
        await using var stream = new SslStream(connection.GetStream());
        await stream.AuthenticateAsServerAsync(
            new SslServerAuthenticationOptions { ServerCertificate = _certificate },
            cancellationToken
        );
        await stream.ReadAtLeastAsync(new byte[4096], 1, throwOnEndOfStream: false, cancellationToken);
        await stream.WriteAsync(
            "HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\n\"leader\""u8.ToArray(),
            cancellationToken
        );
    }

    private static X509Certificate2 SelfSigned(string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName(name);
        names.AddIpAddress(IPAddress.IPv6Loopback);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        var now = TimeProvider.System.GetUtcNow();
        return request.CreateSelfSigned(now.AddHours(-1), now.AddHours(1));
    }
}
