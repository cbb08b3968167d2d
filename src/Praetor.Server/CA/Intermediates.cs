using System.Globalization;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;
using Praetor.Model.Mesh;

namespace Praetor.Server.CA;

/// <summary>
/// Replaces the intermediate certificate that signs this datacenter's leaf certificates. Every secondary datacenter has
/// such a certificate. The primary datacenter has one only with Vault.
/// </summary>
internal sealed class Intermediates(ICertificateIssuer issuer, TimeProvider time)
{
    // Limits the list of intermediate certificates. Every leaf certificate carries the whole list, and Go checks at
    // most 100 signatures. Renewals add two certificates a year, but repairs could add one a minute.
    private const int KeptMax = 8;

    /// <summary>Whether the state has an intermediate that is in the first half of its life.</summary>
    public bool IsYoung(CAState state) =>
        state.Intermediate is { } intermediate
        && issuer.GetDetails(intermediate).Terms is var terms
        && time.GetUtcNow() < terms.NotBefore + ((terms.NotAfter - terms.NotBefore) / 2);

    /// <summary>Validates the certificate for a new key, and installs it in the provider.</summary>
    /// <returns>The root with the intermediate certificate appended, for the caller to store.</returns>
    public async ValueTask<CARoot> InstallAsync(PendingIntermediate pending, string pem, CARoot root, string uri)
    {
        var (details, now) = (issuer.GetDetails(pem), time.GetUtcNow());
        if (
            (Validate(details, uri, issuer.ParseRequest(pending.Request).Key) ?? ValidateChain(pem, root, now)) is
            { } fault
        )
        {
            throw new CAException(fault);
        }

        await pending.InstallAsync(pem, root);
        var earlier = (root.IntermediateCerts ?? []).Where(it => issuer.GetDetails(it).Terms.NotAfter > now).ToList();
        return root with
        {
            SigningKeyID = details.KeyId,
            // Always keep the first certificate, which may be the cross-signed root.
            IntermediateCerts = [.. earlier.Take(1), .. earlier.Skip(1).TakeLast(KeptMax - 2), pem.TrimEnd() + "\n"],
        };
    }

    private static string? Validate(CertificateDetails intermediate, string uri, SubjectKey key) =>
        intermediate switch
        {
            { IsCA: false } => "intermediate is not a CA certificate",
            { Names.Uris.Count: not 1 and var count } => string.Create(
                CultureInfo.InvariantCulture,
                $"incoming intermediate cert has unexpected number of URIs: {count}"
            ),
            { Names.Uris: [var other] } when !NameCase.Same(other, uri) =>
                $"incoming cert URI {GoQuote.Quote(other)} does not match current URI: {GoQuote.Quote(uri)}",
            _ => intermediate.Key == key ? null : "intermediate cert is for a different private key",
        };

    private string? ValidateChain(string intermediate, CARoot root, DateTimeOffset now) =>
        issuer.ValidateChain(intermediate, root.RootCert, now) is { } cause
            ? $"could not verify intermediate cert against root: {cause}"
            : null;
}
