using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.Logging;
using Praetor.Certificates.Issuing;
using Praetor.Certificates.Pem;
using Praetor.Foundation.Network;
using Praetor.Platform.Tls;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Platform.Tests.Tls;

/// <summary>When a server replaces its own certificate.</summary>
public sealed class ServerCertificateTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory();
    private readonly ManualClock _clock = new();

    private TlsProtocolSettings Files =>
        new()
        {
            CAFile = Path.Combine(_directory.FullName, "ca.pem"),
            CertificateFile = Path.Combine(_directory.FullName, "server.pem"),
        };

    [Theory]
    [InlineData(29, "server.dc1.consul", false)]
    [InlineData(31, "server.dc1.consul", true)]
    [InlineData(400, "server.dc1.consul", true)]
    [InlineData(0, "server.dc1.example", true)]
    public async Task Certificate_is_renewed_after_a_month_or_for_another_name(int days, string name, bool isRenewed)
    {
        var key = NewCA();
        var first = await RenewAsync(key);
        _clock.Advance(TimeSpan.FromDays(days));

        Assert.Equal(isRenewed, first != await RenewAsync(key, name));
    }

    [Fact]
    public async Task Certificate_is_renewed_once_for_a_new_address()
    {
        var key = NewCA();
        var first = await RenewAsync(key, address: "10.0.0.1");
        var second = await RenewAsync(key, address: "fe80::1%2");

        Assert.NotEqual(first, second);
        Assert.Equal(second, await RenewAsync(key, address: "fe80::1%2"));
    }

    [Fact]
    public async Task File_with_a_cut_key_is_written_again()
    {
        var key = NewCA();
        await RenewAsync(key);
        File.WriteAllText(Files.CertificateFile, File.ReadAllText(Files.CertificateFile)[..^80]);
        await RenewAsync(key);

        Assert.EndsWith("KEY-----\n", File.ReadAllText(Files.CertificateFile), StringComparison.Ordinal);
    }

    [Fact]
    public async Task New_CA_signs_only_once_its_key_is_there()
    {
        var old = NewCA();
        var first = await RenewAsync(old);
        var next = NewCA();

        Assert.Equal(first, await RenewAsync(old));
        Assert.NotEqual(first, await RenewAsync(next));
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private string NewCA()
    {
        using var ca = AgentCA.Create(new() { Days = 1000 }, _clock.GetUtcNow());
        using var key = ca.Certificate.GetECDsaPrivateKey()!;
        File.WriteAllText(Files.CAFile, ca.Certificate.ExportCertificatePem());
        return key.ExportECPrivateKeyPem();
    }

    private async Task<string> RenewAsync(string key, string name = "server.dc1.consul", string address = "10.0.0.1")
    {
        await new ServerCertificate(Files, key, [name], _clock, new LogRecorder().CreateLogger<ServerCertificate>())
        {
            Addresses = [IPAddress.Parse(address)],
        }.RenewIfDueAsync();
        var text = File.ReadAllText(Files.CertificateFile);
        using var pair = KeyPair.FromPem(text, text);
        return pair.SerialNumber;
    }
}
