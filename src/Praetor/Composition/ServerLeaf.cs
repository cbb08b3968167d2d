using Praetor.Agent.Leaves;
using Praetor.Certificates.Connections;
using Praetor.Model.Mesh;

namespace Praetor.Composition;

/// <summary>
/// The certificate that a server shows on its gRPC port with TLS to peers, and to all if none is configured: a leaf of
/// the mesh's authority, as in Consul. It is signed for the first handshake, and renewed by the one that finds it due.
/// From any thread.
/// </summary>
/// <param name="leaves">Keeps the leaf.</param>
/// <param name="secret">The servers' own token, which may ask for it.</param>
internal sealed class ServerLeaf(LeafCache leaves, Func<string> secret)
{
    private volatile Loaded? _loaded;

    /// <exception cref="IOException">The authority cannot sign it.</exception>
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
