using System.Globalization;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;
using Praetor.Links;
using Praetor.Mesh.Authority;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Leadership;
using static Praetor.Server.Authority.AuthorityException;

namespace Praetor.Server.Authority;

/// <summary>Gets the intermediate with which a secondary datacenter signs its leaves, under the active root of the primary one.</summary>
/// <remarks>
/// Key and intermediate are stored together, after the primary datacenter has answered, so the old ones sign until then. The roots follow
/// in a second entry. A leader that finds only the first has no <see cref="AuthorityState.Signer"/>, and begins again.
/// </remarks>
internal sealed class SecondaryAuthority(
    AuthorityStore store,
    IServerLink primary,
    ServerSettings settings,
    ServerSeams seams
)
{
    private readonly ICertificateIssuer _issuer = seams.Certificates;

    /// <summary>The roots of the primary datacenter, once their index has passed the given one or after a minute.</summary>
    public async ValueTask<IndexedCARoots> PrimaryRootsAsync(ulong index, CancellationToken cancellationToken)
    {
        var request = new DCSpecificRequest
        {
            Datacenter = settings.PrimaryDatacenter,
            MinQueryIndex = index,
            MaxQueryTime = ReplicationLoop.WaitMax,
        };
        return ValueOf(await primary.CallAsync(CAMethods.Roots, request, cancellationToken));
    }

    /// <summary>Whether the intermediate is under the active root of the primary datacenter, and in the first half of its life.</summary>
    public bool IsCurrent(AuthorityState state, IndexedCARoots roots) =>
        state is { Signer.Certificate: { } intermediate, Active.ID: var root }
        && root == roots.ActiveRootID
        && _issuer.FactsOf(intermediate).Terms is var terms
        && seams.Time.GetUtcNow() < terms.NotBefore + ((terms.NotAfter - terms.NotBefore) / 2);

    /// <summary>Gets an intermediate for a new key, and stores it with the root and the configuration.</summary>
    public async ValueTask RenewAsync(
        AuthorityState state,
        CAConfiguration wanted,
        IndexedCARoots roots,
        CancellationToken cancellationToken
    )
    {
        var provider = ValueOf(ProviderSettings.Of(wanted));
        var root =
            roots.Roots?.FirstOrDefault(it => it.ID == roots.ActiveRootID)
            ?? throw new AuthorityException("the primary datacenter has no active root");
        var id = ProviderSettings.StateIdOf(provider, isPrimary: false);
        var key = await KeyAsync(state, id, provider, cancellationToken);
        var names = AuthorityNames.OfIntermediate(roots.TrustDomain, seams.Ids);
        var request = new CASignRequest
        {
            Datacenter = settings.PrimaryDatacenter,
            Token = seams.AgentTokens[AgentTokenKind.Replication],
            CSR = _issuer.NewRequest(key, names),
        };
        var pem = ValueOf(await primary.CallAsync(CAMethods.SignIntermediate, request, cancellationToken));
        var (facts, now) = (_issuer.FactsOf(pem), seams.Time.GetUtcNow());
        if ((FaultOf(facts, names.Uris[0], _issuer.PublicKeyOf(key)) ?? FaultOfChain(pem, root, now)) is { } fault)
        {
            throw new AuthorityException(fault);
        }

        var record = new CAProviderState
        {
            ID = id,
            PrivateKey = key,
            RootCert = root.RootCert,
            IntermediateCert = pem,
        };
        await store.SetAsync(record, cancellationToken);
        var earlier = (state.Active?.ID == root.ID ? state.Active : root).IntermediateCerts ?? [];
        var active = root with
        {
            SigningKeyID = facts.KeyId,
            IntermediateCerts =
            [
                .. earlier.Where(it => _issuer.FactsOf(it).Terms.NotAfter > now),
                pem.TrimEnd() + "\n",
            ],
        };
        var configuration = wanted with { ClusterID = roots.TrustDomain.Split('.')[0] };
        await store.SetAsync(state, RootList.WithActive(state.Roots, active, now), configuration, cancellationToken);
    }

    /// <summary>
    /// The key of the next intermediate. The first one is stored at once, by Consul's two entries, so that retries do not make a key each. A
    /// later one is not: it would replace the key that still signs.
    /// </summary>
    private async ValueTask<string> KeyAsync(
        AuthorityState state,
        string id,
        CAProviderConfig provider,
        CancellationToken cancellationToken
    )
    {
        var stored = state.Providers.FirstOrDefault(it => it.ID == id);
        if (stored is { PrivateKey.Length: > 0, IntermediateCert: "" })
        {
            return stored.PrivateKey;
        }

        var key = _issuer.NewKey(provider.PrivateKeyType, provider.PrivateKeyBits);
        if (state.Signer is null && stored is not { IntermediateCert.Length: > 0 })
        {
            await store.SetAsync(new CAProviderState { ID = id }, cancellationToken);
            await store.SetAsync(new CAProviderState { ID = id, PrivateKey = key }, cancellationToken);
        }

        return key;
    }

    private static string? FaultOf(CertificateFacts intermediate, string uri, SubjectKey key) =>
        intermediate switch
        {
            { IsAuthority: false } => "intermediate is not a CA certificate",
            { Names.Uris.Count: not 1 and var count } => string.Create(
                CultureInfo.InvariantCulture,
                $"incoming intermediate cert has unexpected number of URIs: {count}"
            ),
            { Names.Uris: [var other] } when !NameCase.Same(other, uri) =>
                $"incoming cert URI {GoQuote.Quote(other)} does not match current URI: {GoQuote.Quote(uri)}",
            _ => intermediate.Key == key ? null : "intermediate cert is for a different private key",
        };

    private string? FaultOfChain(string intermediate, CARoot root, DateTimeOffset now) =>
        _issuer.FaultOfChain(intermediate, root.RootCert, now) is { } cause
            ? $"could not verify intermediate cert against root: {cause}"
            : null;
}
