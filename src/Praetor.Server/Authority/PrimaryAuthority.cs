using System.Globalization;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;
using Praetor.Mesh.Authority;
using Praetor.Model.Mesh;
using static Praetor.Server.Authority.AuthorityException;

namespace Praetor.Server.Authority;

/// <summary>Makes and replaces the root in the primary datacenter, and signs the intermediates of the others.</summary>
/// <remarks>
/// A rotation is: 1. the record of the new provider, with its key and root; 2. the old provider cross-signs that root; 3. one entry
/// replaces roots and configuration. Nothing uses the new provider before step 3, so a leader may be lost at any point.
/// </remarks>
internal sealed class PrimaryAuthority(AuthorityStore store, ServerSeams seams)
{
    private const string NoCrossSigning =
        "The current CA Provider does not support cross-signing. You can try again with ForceWithoutCrossSigningSet but this may cause disruption - see documentation for more.";

    // As in Consul: by then every proxy has long had the new root.
    private static readonly TimeSpan CrossSignedLifetime = TimeSpan.FromDays(7);

    private readonly ICertificateIssuer _issuer = seams.Certificates;

    /// <summary>Makes the root of a configuration the active one, and stores that configuration in the same entry.</summary>
    public async ValueTask ActivateAsync(
        AuthorityState state,
        CAConfiguration wanted,
        CancellationToken cancellationToken
    )
    {
        var crossSigner =
            state.Active is null || wanted.ForceWithoutCrossSigning ? null
            : state is { Signer: { } signer, Settings.DisableCrossSigning: false } ? signer
            : throw new AuthorityException(NoCrossSigning);
        var pem = await RootOfAsync(state, ValueOf(ProviderSettings.Of(wanted)), cancellationToken);
        var root = RootList.RecordOf(pem, _issuer.FactsOf(pem), wanted.ClusterID);
        if (root.ID == state.Active?.ID)
        {
            // The operator has given the same root in another way.
            root = root with
            {
                IntermediateCerts = state.Active.IntermediateCerts,
            };
        }
        else if (crossSigner is not null)
        {
            var terms = await store.NewTermsAsync(CrossSignedLifetime, cancellationToken);
            root = root with { IntermediateCerts = [_issuer.CrossSign(pem, terms, crossSigner)] };
        }

        var roots = RootList.WithActive(state.Roots, root, seams.Time.GetUtcNow());
        await store.SetAsync(state, roots, wanted, cancellationToken);
    }

    /// <summary>Signs the key of a secondary datacenter as an authority for leaves.</summary>
    public async ValueTask<string> SignIntermediateAsync(
        ReadyAuthority authority,
        SigningRequest request,
        CancellationToken cancellationToken
    )
    {
        var names = AuthorityNames.OfIntermediate(authority.TrustDomain, seams.Ids);
        var fault = request.Names.Uris switch
        {
            { Count: > 1 } uris => string.Create(
                CultureInfo.InvariantCulture,
                $"incoming CSR has unexpected number of URIs: {uris.Count}"
            ),
            [var uri] when !NameCase.Same(uri, names.Uris[0]) =>
                $"incoming CSR domain {GoQuote.Quote(uri)} is not valid for our domain {GoQuote.Quote(names.Uris[0])}",
            _ => LeafRules.FaultOf(request.Key),
        };
        if (fault is not null)
        {
            throw new AuthorityException(fault);
        }

        var terms = await store.NewTermsAsync(authority.Settings.IntermediateCertTTL.ToTimeSpan(), cancellationToken);
        return _issuer.Sign(
            new CertificatePlan(CertificateRole.Intermediate, request.Key, names, terms),
            authority.Signer
        );
    }

    /// <summary>The root of the provider with these settings. What an earlier attempt has stored is used again.</summary>
    private async ValueTask<string> RootOfAsync(
        AuthorityState state,
        CAProviderConfig settings,
        CancellationToken cancellationToken
    )
    {
        var id = ProviderSettings.StateIdOf(settings, isPrimary: true);
        var stored = state.Providers.FirstOrDefault(provider => provider.ID == id);
        if (stored is { RootCert.Length: > 0 })
        {
            return stored.RootCert;
        }

        var key =
            settings.PrivateKey.Length > 0
                ? settings.PrivateKey
                : _issuer.NewKey(settings.PrivateKeyType, settings.PrivateKeyBits);
        var publicKey = _issuer.PublicKeyOf(key);
        var root = settings.RootCert;
        if ((LeafRules.FaultOf(publicKey) ?? (root.Length > 0 ? FaultOfGiven(root, publicKey) : null)) is { } fault)
        {
            throw new AuthorityException(fault);
        }

        if (root.Length == 0)
        {
            // The count of serial numbers begins at the index of this entry.
            await store.SetAsync(new CAProviderState { ID = id }, cancellationToken);
            var terms = await store.NewTermsAsync(settings.RootCertTTL.ToTimeSpan(), cancellationToken);
            var names = AuthorityNames.OfRoot(state.TrustDomain, seams.Ids);
            root = _issuer.Sign(
                new CertificatePlan(CertificateRole.Root, publicKey, names, terms),
                new Signer(key, null)
            );
        }

        await store.SetAsync(
            new CAProviderState
            {
                ID = id,
                PrivateKey = key,
                RootCert = root,
            },
            cancellationToken
        );
        return root;
    }

    /// <summary>Consul takes such a root, and no leaf is valid from then on.</summary>
    private string? FaultOfGiven(string root, SubjectKey key) =>
        _issuer.FactsOf(root) switch
        {
            { IsAuthority: false } => "the root cert is not a CA certificate",
            var facts when facts.Key != key => "the root cert is for a different private key",
            var facts when facts.Terms.NotAfter < seams.Time.GetUtcNow() => "the root cert has expired",
            _ => null,
        };
}
