using System.Numerics;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Mesh.CA;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;

namespace Praetor.Server.CA;

/// <summary>The CA provider <c>consul</c>, which stores its private key in the replicated state.</summary>
/// <param name="settings">Its configuration.</param>
/// <param name="id">The ID of its record.</param>
/// <param name="signer">Its key and certificate; null unless it is in use.</param>
/// <param name="store">For its record and for serial numbers.</param>
/// <param name="author">The author of the commands that this provider proposes.</param>
/// <param name="seams">Keys, clock and random names.</param>
internal sealed class BuiltInProvider(
    CAProviderConfig settings,
    string id,
    Signer? signer,
    CAStore store,
    CommandAuthor author,
    ServerSeams seams
) : ICAProvider
{
    // As in Consul. Every proxy receives the new root certificate long before this time has passed.
    private static readonly TimeSpan CrossSignedLifetime = TimeSpan.FromDays(7);

    private readonly ICertificateIssuer _issuer = seams.Certificates;

    public string Name => ProviderSettings.BuiltIn;

    private Signer Signer =>
        signer
        ?? throw new CAException(
            RpcErrorCode.Internal,
            "the state store has no private key for the active root certificate"
        );

    public ValueTask<bool> IsInUseAsync(CAState state, CancellationToken cancellationToken) =>
        ValueTask.FromResult(signer is not null);

    /// <summary>Reuses the root certificate that an earlier attempt has stored, if any.</summary>
    public async ValueTask<string> RootAsync(CAState state, CancellationToken cancellationToken)
    {
        if (RecordIn(state) is { RootCert.Length: > 0 } stored)
        {
            return stored.RootCert;
        }

        var key = settings.PrivateKey.Length > 0 ? settings.PrivateKey : NewKey();
        var publicKey = _issuer.DerivePublicKey(key);
        var root = settings.RootCert;
        if ((LeafRules.Validate(publicKey) ?? (root.Length > 0 ? ValidateGiven(root, publicKey) : null)) is { } fault)
        {
            throw new CAException(fault);
        }

        var record = new CAProviderState { ID = id };
        if (root.Length == 0)
        {
            // Serial numbers start at the index of this log entry.
            await store.SetAsync(state, record, author, cancellationToken);
            var terms = await store.NewTermsAsync(settings.RootCertTTL.ToTimeSpan(), author, cancellationToken);
            var names = CANames.CreateForPrimary(Name, state.TrustDomain, seams.Ids);
            root = _issuer.Sign(new(CertificateRole.Root, publicKey, names, terms), new Signer(key, null));
        }

        await store.SetAsync(state, record with { PrivateKey = key, RootCert = root }, author, cancellationToken);
        return root;
    }

    public async ValueTask<string> CrossSignAsync(string root, CancellationToken cancellationToken) =>
        _issuer.CrossSign(root, await store.NewTermsAsync(CrossSignedLifetime, author, cancellationToken), Signer);

    /// <summary>The new key and intermediate certificate are stored together. The old pair signs until then.</summary>
    public async ValueTask<PendingIntermediate> NewIntermediateAsync(
        CAState state,
        SubjectNames names,
        CancellationToken cancellationToken
    )
    {
        var record = new CAProviderState { ID = id, PrivateKey = await NextKeyAsync(state, cancellationToken) };
        return new PendingIntermediate(
            _issuer.NewRequest(record.PrivateKey, names),
            (pem, root) =>
                store.SetAsync(
                    state,
                    record with
                    {
                        RootCert = root.RootCert,
                        IntermediateCert = pem,
                    },
                    author,
                    cancellationToken
                )
        );
    }

    public async ValueTask<string> SignIntermediateAsync(CheckedRequest request, CancellationToken cancellationToken)
    {
        var terms = await store.NewTermsAsync(settings.IntermediateCertTTL.ToTimeSpan(), author, cancellationToken);
        return _issuer.Sign(new(CertificateRole.Intermediate, request.Key, request.Names, terms), Signer);
    }

    public async ValueTask<IssuedCert> SignLeafAsync(CheckedRequest request, CancellationToken cancellationToken)
    {
        var terms = await store.NewTermsAsync(settings.LeafCertTTL.ToTimeSpan(), author, cancellationToken);
        return new IssuedCert
        {
            SerialNumber = ColonHex.Format(
                new BigInteger(terms.Serial).ToByteArray(isUnsigned: true, isBigEndian: true)
            ),
            CertPEM = _issuer.Sign(new(CertificateRole.Leaf, request.Key, request.Names, terms), Signer),
            ValidAfter = GoTime.From(terms.NotBefore),
            ValidBefore = GoTime.From(terms.NotAfter),
        };
    }

    /// <summary>
    /// Returns the key for the next intermediate certificate. The first key is stored at once, with the same two log
    /// entries as in Consul, so that retries reuse it. Later keys are not stored here, because they would replace the
    /// key that still signs.
    /// </summary>
    private async ValueTask<string> NextKeyAsync(CAState state, CancellationToken cancellationToken)
    {
        var stored = RecordIn(state);
        if (stored is { PrivateKey.Length: > 0, IntermediateCert: "" })
        {
            return stored.PrivateKey;
        }

        var key = NewKey();
        if (state.Signer is null && stored is not { IntermediateCert.Length: > 0 })
        {
            await store.SetAsync(state, new CAProviderState { ID = id }, author, cancellationToken);
            await store.SetAsync(state, new CAProviderState { ID = id, PrivateKey = key }, author, cancellationToken);
        }

        return key;
    }

    private CAProviderState? RecordIn(CAState state) => state.Providers.FirstOrDefault(it => it.ID == id);

    private string NewKey() => _issuer.NewKey(settings.PrivateKeyType, settings.PrivateKeyBits);

    /// <summary>
    /// Validates a configured root certificate. Consul skips these checks, and then issues invalid leaf certificates.
    /// </summary>
    private string? ValidateGiven(string root, SubjectKey key) =>
        _issuer.GetDetails(root) switch
        {
            { IsCA: false } => "the root cert is not a CA certificate",
            var details when details.Key != key => "the root cert is for a different private key",
            var details when details.Terms.NotAfter < seams.Time.GetUtcNow() => "the root cert has expired",
            _ => null,
        };
}
