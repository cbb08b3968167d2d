using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;

namespace Praetor.Server.Acl.Login;

/// <summary>Sends the requests of one auth method to its identity provider.</summary>
/// <param name="seams">The network and the clock.</param>
/// <param name="caCertificates">As <see cref="WebCall.CACertificates"/>.</param>
internal sealed class ProviderClient(LoginSeams seams, string caCertificates)
{
    // Covers both the wait for a connection and the response. Otherwise the queue for a hanging provider could grow
    // without limit.
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(15);

    // Limits concurrent requests, so that unauthenticated logins cannot use up the server's file descriptors. Further
    // requests wait. At 50 ms per request, the limit allows 600 requests a second.
    private readonly AsyncSlots _connections = new(32);

    /// <summary>Whether a PEM text has certificates, and only well-formed ones.</summary>
    public static bool HasCertificates(string pem)
    {
        try
        {
            var certificates = new X509Certificate2Collection();
            certificates.ImportFromPem(pem);
            return certificates.Count > 0;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    /// <exception cref="AuthMethodException">
    /// The text is not an HTTP or HTTPS URL; the message begins with the name.
    /// </exception>
    public static Uri ParseUrl(string text, string name) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https"
            ? url
            : throw new AuthMethodException($"{name} is not an HTTP or HTTPS URL");

    /// <exception cref="AuthMethodException">The response is missing, is an error, or is not a JSON object.</exception>
    public async Task<ForeignJson> JsonAsync(WebCall request, CancellationToken cancellationToken)
    {
        var response = await SendAsync(request, cancellationToken);
        return response.IsSuccess
            ? ForeignJson.Read(response.Body)
            : throw new AuthMethodException($"{FormatLocation(request)} returned status {response.Status}")
            {
                IsTemporary = response.IsTemporaryFailure,
            };
    }

    /// <exception cref="AuthMethodException">The provider does not respond.</exception>
    public async Task<WebReply> SendAsync(WebCall request, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(ResponseTimeMax, seams.Time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            return await QueueAndSendAsync(request, ended.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new AuthMethodException(
                $"{FormatLocation(request)}: no response within {ResponseTimeMax.TotalSeconds} s"
            )
            {
                IsTemporary = true,
            };
        }
    }

    private async Task<WebReply> QueueAndSendAsync(WebCall request, CancellationToken cancellationToken)
    {
        await _connections.AcquireAsync(cancellationToken);
        try
        {
            return await seams.Web.SendAsync(request with { CACertificates = caCertificates }, cancellationToken);
        }
        catch (IOException failure)
        {
            throw new AuthMethodException($"{FormatLocation(request)}: {failure.Message}") { IsTemporary = true };
        }
        finally
        {
            _connections.Release();
        }
    }

    // Omits the user name and the query, which may be secret.
    private static string FormatLocation(WebCall request) => request.Url.Authority + request.Url.AbsolutePath;
}
