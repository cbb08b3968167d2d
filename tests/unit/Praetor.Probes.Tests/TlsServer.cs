using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Praetor.Probes.Tests;

/// <summary>
/// An HTTPS server with a certificate of its own making, which notes the names that clients ask for (SNI).
/// </summary>
internal sealed class TlsServer : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stopping = new();
    private readonly X509Certificate2 _certificate;
    private readonly Task _serving;

    /// <param name="name">The one name that the certificate is for; null for none, only a common name.</param>
    /// <param name="validFor">How long the certificate is valid, from two days ago.</param>
    public TlsServer(string? name, TimeSpan validFor)
    {
        _certificate = CertificateFor(name, validFor);
        _listener.Start();
        _serving = ServeAsync();
    }

    public string Address => _listener.LocalEndpoint.ToString()!; // It listens.

    /// <summary>The certificate that it signed itself.</summary>
    public X509Certificate2 Certificate => _certificate;

    /// <summary>The name in the last handshake; empty if there was none.</summary>
    public string AskedFor { get; private set; } = "";

    /// <summary>The response to each request.</summary>
    public string Response { get; init; } = LocalServer.Response("200 OK", "fine");

    /// <summary>The head of the last request.</summary>
    public string Request { get; private set; } = "";

    /// <summary>A certificate that signed itself, for one name or none, valid from two days ago.</summary>
    public static X509Certificate2 CertificateFor(string? name, TimeSpan validFor)
    {
        using var key = RSA.Create(2048);
        var request = new CertificateRequest("CN=test", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        if (name is not null)
        {
            var names = new SubjectAlternativeNameBuilder();
            names.AddDnsName(name);
            request.CertificateExtensions.Add(names.Build());
        }

        var from = DateTimeOffset.UtcNow.AddDays(-2);
        return request.CreateSelfSigned(from, from + validFor);
    }

    public async ValueTask DisposeAsync()
    {
        _stopping.Cancel();
        await _serving;
        _listener.Dispose();
        _certificate.Dispose();
        _stopping.Dispose();
    }

    private async Task ServeAsync()
    {
        try
        {
            while (true)
            {
                using var socket = await _listener.AcceptSocketAsync(_stopping.Token);
                await ServeAsync(socket);
            }
        }
        catch (OperationCanceledException)
        {
            // Disposed.
        }
    }

    private async Task ServeAsync(Socket socket)
    {
        try
        {
            await using var tls = new SslStream(new NetworkStream(socket));
            await tls.AuthenticateAsServerAsync(
                (_, hello, _, _) =>
                {
                    AskedFor = hello.ServerName;
                    return ValueTask.FromResult(
                        new SslServerAuthenticationOptions { ServerCertificate = _certificate }
                    );
                },
                null,
                _stopping.Token
            );
            var buffer = new byte[8192];
            var length = await tls.ReadAsync(buffer, _stopping.Token);
            Request = Encoding.UTF8.GetString(buffer, 0, length);
            await tls.WriteAsync(Encoding.UTF8.GetBytes(Response), _stopping.Token);
        }
        catch (Exception failure) when (failure is IOException or AuthenticationException)
        {
            // The client does not accept the certificate.
        }
    }
}
