using Praetor.Foundation.Signing;
using Praetor.Mesh.CA;
using Praetor.Mesh.Spiffe;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using static Praetor.Server.CA.CAException;

namespace Praetor.Server.CA;

/// <summary>
/// A well-formed request for a leaf certificate. The caller's permission for the identity has not been checked yet.
/// </summary>
internal sealed record LeafRequest(string Pem, SigningRequest Content, SpiffeId Id);

/// <summary>
/// Signs leaf certificates on the leader. The caller must already have checked the permission for the identity. This
/// class is thread-safe.
/// </summary>
/// <remarks>
/// Every method can throw <see cref="CAException"/>, or an exception that <see cref="CatchAsync"/> catches.
/// </remarks>
internal sealed class LeafSigner(
    CAStore store,
    CAProviders providers,
    CAChanges changes,
    ServerSettings settings,
    ServerSeams seams
)
{
    // A request is parsed before it is authorized, so its length is limited. The limit is enough for a gateway with a
    // thousand host names.
    private const int RequestLengthMax = 64 * 1024;

    // As in Consul, a request waits half a second for a CA that is being initialized or renewed.
    private const int ReadyTriesMax = 10;
    private static readonly TimeSpan ReadyPause = TimeSpan.FromMilliseconds(50);

    private readonly SigningLimits _limits = new(seams.Time);

    /// <summary>The key and the names in any signing request.</summary>
    public SigningRequest ParseContent(string pem) =>
        pem.Length <= RequestLengthMax
            ? seams.Certificates.ParseRequest(pem)
            : throw new CAException("the CSR is longer than 64 KiB");

    public LeafRequest ParseRequest(string pem)
    {
        var requested = ParseContent(pem);
        return new LeafRequest(pem, requested, GetValueOrThrow(LeafRules.ReadIdentity(requested)));
    }

    /// <summary>Waits up to half a second until the CA can sign.</summary>
    public async ValueTask<ReadyCA> ReadyAsync(CommandAuthor author, CancellationToken cancellationToken)
    {
        var state = store.Read();
        for (var tries = 0; !state.CanSign && tries < ReadyTriesMax; tries++)
        {
            await Task.Delay(ReadyPause, seams.Time, cancellationToken);
            state = store.Read();
        }

        return ReadyCA.Create(state, providers, seams.Certificates, seams.Time.GetUtcNow(), author);
    }

    /// <summary>Returns the signed leaf certificate, followed by the intermediates of the active root.</summary>
    /// <param name="request">From <see cref="ParseRequest"/>.</param>
    /// <param name="author">The author of the commands that take a serial number and an index.</param>
    /// <param name="cancellationToken">Cancels the signing.</param>
    public async ValueTask<IssuedCert> SignAsync(
        LeafRequest request,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        var first = await ReadyAsync(author, cancellationToken);
        var result = await CatchAsync(() => SignAsync(first, request, author, cancellationToken));
        if (result.Error is null or { Kind: RpcErrorKind.RateLimited } || first.Provider.Name != ProviderSettings.Vault)
        {
            return GetValueOrThrow(result);
        }

        // During a CA change, Vault and the state store can disagree. Wait for the change to finish, and retry if the
        // signing key has changed.
        await changes.EndedAsync(cancellationToken);
        var next = await ReadyAsync(author, cancellationToken);
        return next.Root.SigningKeyID == first.Root.SigningKeyID
            ? GetValueOrThrow(result)
            : await SignAsync(next, request, author, cancellationToken);
    }

    private static IssuedCert WithIdentity(IssuedCert leaf, SpiffeId id, string uri) =>
        id switch
        {
            ServiceSpiffeId service => leaf with { Service = service.Service, ServiceURI = uri },
            AgentSpiffeId agent => leaf with { Agent = agent.Node, AgentURI = uri },
            MeshGatewaySpiffeId => leaf with { Kind = "mesh-gateway", KindURI = uri },
            _ => leaf with { ServerURI = uri },
        };

    private async ValueTask<IssuedCert> SignAsync(
        ReadyCA ca,
        LeafRequest request,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        var rules = new LeafRules(ca.TrustDomain, settings.Datacenter, settings.Domain);
        var names = GetValueOrThrow(rules.ValidateNames(request.Id, request.Content.Names));
        var (leaf, index) = await _limits.RunAsync(
            ca.Settings,
            () => SignWithIndexAsync(ca, new(request.Pem, request.Content.Key, names), author, cancellationToken),
            cancellationToken
        );
        var chain = (ca.Root.IntermediateCerts ?? []).Prepend(leaf.CertPEM);
        return WithIdentity(leaf, request.Id, names.Uris[0]) with
        {
            CertPEM = string.Concat(chain.Select(static it => it.TrimEnd() + "\n")),
            CreateIndex = index,
            ModifyIndex = index,
        };
    }

    private async ValueTask<(IssuedCert Leaf, ulong Index)> SignWithIndexAsync(
        ReadyCA ca,
        CheckedRequest request,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        var signing = ca.Provider.SignLeafAsync(request, cancellationToken).AsTask();
        if (ca.Provider.Name != ProviderSettings.Vault)
        {
            // The built-in provider has just proposed a serial number, so both log entries can share one fsync.
            var indexing = store.NewLeafIndexAsync(author, cancellationToken).AsTask();
            await Task.WhenAll(signing, indexing);
            return (await signing, await indexing);
        }

        var leaf = await signing;
        return seams.Certificates.ReadAuthorityKeyId(leaf.CertPEM) == ca.Root.SigningKeyID
            ? (leaf, await store.NewLeafIndexAsync(author, cancellationToken))
            : throw new CAException(
                RpcErrorCode.Internal,
                "error issuing cert: Vault signed with an intermediate certificate that differs from the stored one"
            );
    }
}
