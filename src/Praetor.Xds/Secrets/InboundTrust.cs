using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Secrets;

/// <summary>The inputs of an <see cref="InboundRootsSecret"/>, from which a stream can render it with fewer peers.</summary>
internal sealed record InboundTrust(TrustRoots Own, TrustedPeers Peers)
{
    /// <summary>Returns the secret with the current root certificates, but without the peers that the proxy lacks.</summary>
    /// <param name="wanted">The secret that was rendered from these inputs.</param>
    /// <param name="held">The version that the proxy has.</param>
    public XdsResource WithoutNewPeers(XdsResource wanted, SecretVersion held)
    {
        var kept = new TrustedPeers([.. Peers.All.Where(held.Trusts)]);
        var content = SecretContent.FromRoots(Own, kept).ToSecret(wanted.Name);

        // The wanted secret is larger, and has already been charged.
        var secret = XdsResource.Create(ResourceType.Secret, wanted.Name, content, new RenderBudget(long.MaxValue));
        var removals = SecretVersion.Parse(wanted.Version).Removals;
        return secret.WithVersion((SecretVersion.Create(secret.Version, kept) with { Removals = removals }).ToString());
    }
}
