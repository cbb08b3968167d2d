using System.Security.Cryptography;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;
using Praetor.Mesh.Spiffe;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Leaves;

/// <summary>
/// Requests CA roots and leaf certificates from the servers of the agent's datacenter, and chooses the random renewal
/// times.
/// </summary>
internal sealed class LeafSource(
    IServerLink link,
    ICertificateIssuer issuer,
    string datacenter,
    TimeProvider time,
    Jitter jitter
)
{
    private const int RootsWaitSecondsMax = 600;

    // As in Consul. At the default rate limit, the leader signs 1,500 certificates in this time.
    private static readonly TimeSpan Spread = TimeSpan.FromSeconds(30);

    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(2), TimeSpan.FromMinutes(1));

    // For a certificate that peers no longer accept. These short delays make full use of the leader's signing rate.
    private static readonly Backoff UrgentRetries = new(TimeSpan.FromMilliseconds(500), TimeSpan.FromSeconds(4));

    /// <summary>
    /// Runs a blocking query for the CA roots, and fails if none is active. The roots are public, so no token is sent.
    /// </summary>
    public async ValueTask<RpcResult<IndexedCARoots>> RootsAsync(
        ulong index,
        TimeSpan wait,
        CancellationToken cancellationToken
    )
    {
        var request = new DCSpecificRequest
        {
            Datacenter = datacenter,
            MinQueryIndex = index,
            MaxQueryTime = GoDuration.FromSeconds((long)Math.Clamp(wait.TotalSeconds + 1, 1, RootsWaitSecondsMax)),
        };
        var result = await link.CallAsync(CAMethods.Roots, request, cancellationToken);
        // A Consul server returns no active root while it initializes its CA.
        return result.TryGet(out var reply, out _) && reply.Roots?.Any(static root => root.Active) != true
            ? RpcError.CANotInitialized
            : result;
    }

    /// <summary>
    /// Creates a P-256 key, regardless of the CA's key type, and requests a certificate with the client's token.
    /// </summary>
    public ValueTask<RpcResult<Leaf>> SignAsync(
        LeafQuery query,
        KnownRoots roots,
        CancellationToken cancellationToken
    ) =>
        SignAsync(
            ("ec", 256),
            query.Kind switch
            {
                LeafKind.Server => new SubjectNames
                {
                    Uris = [new ServerSpiffeId(roots.TrustDomain, datacenter).ToString()],
                    Dns = [$"server.{datacenter}.peering.{roots.TrustDomain}"],
                },
                LeafKind.MeshGateway => new SubjectNames
                {
                    Uris = [new MeshGatewaySpiffeId(roots.TrustDomain, datacenter).ToString()],
                },
                _ => query.Names with
                {
                    Uris = [new ServiceSpiffeId(roots.TrustDomain, datacenter, query.Service).ToString()],
                },
            },
            query.Token,
            roots,
            cancellationToken
        );

    /// <summary>Creates a key, and requests a certificate for the given names.</summary>
    public async ValueTask<RpcResult<Leaf>> SignAsync(
        (string Type, int Bits) keyType,
        SubjectNames names,
        string token,
        KnownRoots roots,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var (key, csr) = issuer.NewKeyAndRequest(keyType.Type, keyType.Bits, names);
            var request = new CASignRequest
            {
                Datacenter = datacenter,
                Token = token,
                CSR = csr,
            };
            return (await link.CallAsync(CAMethods.Sign, request, cancellationToken)).TryGet(
                out var signed,
                out var error
            )
                ? CreateLeaf(signed with { PrivateKeyPEM = key }, roots)
                : error;
        }
        catch (CryptographicException unusable)
        {
            return RpcError.Invalid($"error requesting a leaf certificate: {unusable.Message}");
        }
    }

    /// <summary>Keeps the old certificate after a failed renewal, and sets the time of the next attempt.</summary>
    public Leaf AfterFailure(Leaf leaf, KnownRoots roots, RpcError error)
    {
        var failures = leaf.Failures + 1;
        // If the leader is at its rate limit, the agents must spread their retries widely.
        var spread = error.Kind == RpcErrorKind.RateLimited ? jitter.Within(Spread) : TimeSpan.Zero;
        var pause = leaf.HasLostRoot(roots)
            ? UrgentRetries.After(failures, jitter)
            : Retries.After(failures, jitter) + spread;
        return leaf with { Failures = failures, KeptUntil = time.GetUtcNow() + pause };
    }

    /// <summary>
    /// Chooses between a leaf that was not valid yet and its replacement. While the leader's clock stays ahead, each
    /// replacement becomes valid even later, so the agent would never have a valid leaf if it took them.
    /// </summary>
    public Leaf SoonerValid(Leaf? held, Leaf fresh)
    {
        var start = held?.Certificate.ValidAfter.ToDateTimeOffset();
        return
            held is not null
            && held.RenewAt < start
            && held.AuthorityKeyId == fresh.AuthorityKeyId
            && !fresh.HasArrivedValid
            && start <= fresh.Certificate.ValidAfter.ToDateTimeOffset()
            ? CreateLeaf(held.Certificate, fresh.Roots)
            : fresh;
    }

    /// <summary>Chooses the random renewal times for a certificate.</summary>
    public Leaf CreateLeaf(IssuedCert certificate, KnownRoots roots)
    {
        var (start, now) = (certificate.ValidAfter.ToDateTimeOffset(), time.GetUtcNow());
        // Between 60% and 90% of the certificate's lifetime.
        var renewal = start + jitter.TakeFrom((certificate.ValidBefore.ToDateTimeOffset() - start) * 0.9);
        if (start > now + Spread)
        {
            // The leader's clock is ahead, and peers reject this leaf. That clock may be right again at the next
            // attempt.
            renewal = now;
        }

        return new Leaf
        {
            Certificate = certificate,
            AuthorityKeyId = issuer.ReadAuthorityKeyId(certificate.CertPEM),
            Roots = roots,
            Fetched = now,
            RenewAt = renewal,
            RotationDelay = jitter.Within(Spread),
            // Limit the renewal rate. If this agent's clock is far from the leader's, each new certificate is due
            // immediately.
            KeptUntil = renewal > now ? default : now + Spread,
        };
    }
}
