using Praetor.Agent.Leaves;
using Praetor.Certificates.Connections;
using Praetor.Model.Mesh;

namespace Praetor.Composition;

/// <summary>
/// Provides the mesh leaf certificate for a server's gRPC TLS port, as in Consul. Cluster peers always get it, and
/// other clients get it if no certificate is configured. Handshakes trigger its signing and renewal. Thread-safe.
/// </summary>
/// <param name="leaves">Caches the leaf certificate.</param>
/// <param name="secret">Returns the servers' own ACL token, which may request the certificate.</param>
internal sealed class ServerLeaf(LeafCache leaves, Func<string> secret)
{
    private volatile Loaded? _loaded;

    /// <exception cref="IOException">The CA cannot sign the certificate.</exception>
    public async ValueTask<OwnCertificate> ReadAsync(CancellationToken cancellationToken)
    {
        var reply = await leaves.ReadAsync(
            new LeafQuery
            {
                Service = "consul",
                Kind = LeafKind.Server,
                Token = secret(),
            },
            cancellationToken
        );
        if (!reply.Result.TryGet(out var leaf, out var error))
        {
            throw new IOException($"the mesh CA did not issue a certificate for the gRPC port: {error.Text}");
        }

        var loaded =
            _loaded is { } known && known.Leaf == leaf
                ? known
                : new Loaded(leaf, OwnCertificate.FromPem(leaf.CertPEM, leaf.PrivateKeyPEM));
        _loaded = loaded;
        return loaded.Certificate;
    }

    private sealed record Loaded(IssuedCert Leaf, OwnCertificate Certificate);
}
