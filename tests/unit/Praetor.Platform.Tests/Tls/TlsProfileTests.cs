using System.Net.Security;
using System.Security.Authentication;
using Praetor.Foundation.Network;
using Praetor.Platform.Tls;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Platform.Tests.Tls;

/// <summary>Who is trusted: handshakes between two agents over a connection in memory.</summary>
public sealed class TlsProfileTests : IDisposable
{
    private const string Name = "server.dc1.consul";

    private readonly TestCA _root = TestCA.Root();
    private readonly TlsDirectory _server = new();
    private readonly TlsDirectory _client = new();

    [Fact]
    public async Task Agents_with_certificates_of_one_CA_connect()
    {
        _server.With(_root.IssueRsa(Name)).Trusting(_root.Pem);
        _client.With(_root.Issue("client.dc1.consul")).Trusting(_root.Pem);

        Assert.Equal(("", ""), await HandshakeAsync(_server.Settings, _client.Settings));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Client_certificate_from_the_mesh_CA_is_accepted_and_marked_as_a_mesh_certificate(bool isOfMesh)
    {
        using var mesh = TestCA.Root("CN=mesh");
        _server.With(_root.Issue(Name)).Trusting(_root.Pem);
        _client.With((isOfMesh ? mesh : _root).Issue(Name)).Trusting(_root.Pem);
        var server = TlsProfiles.Load(new TlsSettings { Rpc = _server.Settings, Https = new() });
        server.Mesh.TrustClientRoots(() => mesh.Pem);
        var (serverEnd, clientEnd) = DuplexStream.Connect();

        var connecting = Load(_client.Settings).ConnectAsync(clientEnd, Name, TestContext.Current.CancellationToken);
        await using var accepted = await server.Rpc.AcceptAsync(serverEnd, [], TestContext.Current.CancellationToken);
        await using var connected = await connecting;

        Assert.Equal(isOfMesh, TlsProfile.IsOfMesh(accepted));
    }

    [Fact]
    public async Task Server_certificate_from_the_mesh_CA_is_never_trusted()
    {
        using var mesh = TestCA.Root("CN=mesh");
        _server.With(mesh.Issue(Name)).Trusting(_root.Pem);
        _client.With(_root.Issue(Name)).Trusting(_root.Pem);
        var client = TlsProfiles.Load(new TlsSettings { Rpc = _client.Settings, Https = new() });
        client.Mesh.TrustClientRoots(() => mesh.Pem);
        var (serverEnd, clientEnd) = DuplexStream.Connect();

        var accepted = SideAsync(() =>
            Load(_server.Settings).AcceptAsync(serverEnd, [], TestContext.Current.CancellationToken)
        );
        var fault = await SideAsync(() =>
            client.Rpc.ConnectAsync(clientEnd, Name, TestContext.Current.CancellationToken)
        );
        await accepted;

        Assert.Contains("unknown authority", fault, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Server_with_another_name_is_rejected()
    {
        _server.With(_root.Issue("client.dc1.consul")).Trusting(_root.Pem);
        _client.With(_root.Issue("client.dc1.consul")).Trusting(_root.Pem);

        var (_, client) = await HandshakeAsync(_server.Settings, _client.Settings);

        Assert.Contains($"valid for client.dc1.consul, not {Name}", client, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Client_of_another_CA_is_rejected()
    {
        using var foreignCA = TestCA.Root();
        _server.With(_root.Issue(Name)).Trusting(_root.Pem);
        _client.With(foreignCA.Issue("client.dc1.consul")).Trusting(_root.Pem);

        var (server, _) = await HandshakeAsync(_server.Settings, _client.Settings);

        Assert.Contains("certificate signed by unknown authority", server, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Client_without_a_certificate_is_rejected()
    {
        _server.With(_root.Issue(Name)).Trusting(_root.Pem);
        _client.Trusting(_root.Pem);

        var anonymous = _client.Settings with { CertificateFile = "", KeyFile = "", VerifiesIncoming = false };
        var (server, _) = await HandshakeAsync(_server.Settings, anonymous);

        Assert.Contains("didn't provide a certificate", server, StringComparison.Ordinal);
    }

    /// <summary>
    /// Go needs no self-signed root, and clusters with an intermediate CA in ca_file rely on that.
    /// </summary>
    [Fact]
    public async Task Intermediate_CA_is_trusted_without_its_root()
    {
        using var intermediate = _root.Intermediate();
        _server.With(intermediate.Issue(Name)).Trusting(intermediate.Pem);
        _client.With(intermediate.Issue("client.dc1.consul")).Trusting(intermediate.Pem);

        Assert.Equal(("", ""), await HandshakeAsync(_server.Settings, _client.Settings));
    }

    [Fact]
    public async Task Certificate_that_only_names_the_intermediate_CA_is_rejected()
    {
        using var intermediate = _root.Intermediate();
        using var forger = TestCA.Root("CN=intermediate");
        _server.With(intermediate.Issue(Name)).Trusting(intermediate.Pem);
        _client.With(forger.Issue("client.dc1.consul")).Trusting(intermediate.Pem);

        var (server, _) = await HandshakeAsync(_server.Settings, _client.Settings);

        Assert.Contains("certificate signed by unknown authority", server, StringComparison.Ordinal);
    }

    /// <summary>
    /// <c>X509Certificate.Equals</c> compares only the issuer's name and the serial number, which are public.
    /// </summary>
    [Fact]
    public async Task Certificate_with_the_issuer_and_serial_number_of_the_CA_is_rejected()
    {
        using var forger = TestCA.Root();
        _server.With(_root.Issue(Name)).Trusting(_root.Pem);
        _client.With(forger.IssueWithSameSerial(_root, Name)).Trusting(_root.Pem);

        var (server, _) = await HandshakeAsync(_server.Settings, _client.Settings);
        var (_, client) = await HandshakeAsync(_client.Settings, _server.Settings);

        Assert.Contains("certificate signed by unknown authority", server, StringComparison.Ordinal);
        Assert.Contains("certificate signed by unknown authority", client, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Intermediate_certificates_of_the_certificate_file_are_sent()
    {
        using var intermediate = _root.Intermediate();
        var (certificate, key) = intermediate.Issue(Name);
        _server.With((certificate + "\n" + intermediate.Pem, key)).Trusting(_root.Pem);
        _client.With(_root.Issue("client.dc1.consul")).Trusting(_root.Pem);

        Assert.Equal(("", ""), await HandshakeAsync(_server.Settings, _client.Settings));
    }

    [Fact]
    public async Task Configured_cipher_suites_leave_TLS_1_3_as_it_is()
    {
        _server.With(_root.Issue(Name)).Trusting(_root.Pem);
        _client.With(_root.Issue("client.dc1.consul")).Trusting(_root.Pem);
        var chosen = _server.Settings with { CipherSuites = [TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384] };

        Assert.Equal(("", ""), await HandshakeAsync(chosen, _client.Settings));
        Assert.Equal(("", ""), await HandshakeAsync(chosen, _client.Settings with { Versions = SslProtocols.Tls12 }));
    }

    [Fact]
    public void Missing_or_wrong_files_are_named()
    {
        _server.With(_root.Issue(Name)).Trusting("nothing");
        Assert.Equal(
            $"Error loading CA File: no certificate in PEM form in {_server.GetPath("ca.pem")}",
            Validate(_server.Settings)
        );
        Assert.Equal(
            $"Failed to load cert/key pair: open {_client.GetPath("cert.pem")}: no such file or directory",
            Validate(_client.Settings)
        );
        Assert.Equal(
            "VerifyIncoming set, and no Cert/Key pair provided!",
            Validate(_server.Settings with { CertificateFile = "" })
        );
    }

    public void Dispose()
    {
        _root.Dispose();
        _server.Dispose();
        _client.Dispose();
    }

    private static string Validate(TlsProtocolSettings settings) =>
        Assert.Throws<TlsFileException>(() => Load(settings)).Message;

    private static TlsProfile Load(TlsProtocolSettings settings) =>
        TlsProfiles.Load(new TlsSettings { Rpc = settings, Https = new TlsProtocolSettings() }).Rpc;

    /// <summary>Connects, sends a byte both ways, and returns what went wrong on each side.</summary>
    private static async Task<(string Server, string Client)> HandshakeAsync(
        TlsProtocolSettings server,
        TlsProtocolSettings client
    )
    {
        var (serverEnd, clientEnd) = DuplexStream.Connect();
        var (accepting, connecting) = (Load(server), Load(client));
        var accepted = SideAsync(() => accepting.AcceptAsync(serverEnd, [], TestContext.Current.CancellationToken));
        var connected = SideAsync(() =>
            connecting.ConnectAsync(clientEnd, Name, TestContext.Current.CancellationToken)
        );
        return (await accepted, await connected);
    }

    private static async Task<string> SideAsync(Func<ValueTask<SslStream>> handshake)
    {
        try
        {
            await using var tls = await handshake();
            await tls.WriteAsync(new byte[1], TestContext.Current.CancellationToken);
            await tls.ReadExactlyAsync(new byte[1], TestContext.Current.CancellationToken);
            return "";
        }
        catch (IOException failed)
        {
            return failed.Message;
        }
    }
}
