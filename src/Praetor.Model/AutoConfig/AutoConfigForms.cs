using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Wire;
using Praetor.Model.Mesh;
using Praetor.Model.Protos;

namespace Praetor.Model.AutoConfig;

/// <summary>Converts root and leaf certificates to the messages of <c>AutoConfig.InitialConfiguration</c>.</summary>
public static class AutoConfigForms
{
    /// <summary>Converts the root certificates, with the index of their list.</summary>
    public static AutoConfigRoots From(IndexedCARoots roots) =>
        new()
        {
            ActiveRootID = roots.ActiveRootID,
            TrustDomain = roots.TrustDomain,
            Roots = { (roots.Roots ?? []).Select(From) },
            QueryMeta = new() { Index = roots.Index, LastContact = new() },
        };

    /// <summary>Converts an agent's leaf certificate, with its private key if it has one.</summary>
    public static AutoConfigLeaf From(IssuedCert leaf) =>
        new()
        {
            SerialNumber = leaf.SerialNumber,
            CertPEM = leaf.CertPEM,
            PrivateKeyPEM = leaf.PrivateKeyPEM,
            Agent = leaf.Agent,
            AgentURI = leaf.AgentURI,
            ValidAfter = From(leaf.ValidAfter),
            ValidBefore = From(leaf.ValidBefore),
            EnterpriseMeta = new(),
            RaftIndex = new() { CreateIndex = leaf.CreateIndex, ModifyIndex = leaf.ModifyIndex },
        };

    private static AutoConfigRoot From(CARoot root) =>
        new()
        {
            ID = root.ID,
            Name = root.Name,
            SerialNumber = root.SerialNumber,
            SigningKeyID = root.SigningKeyID,
            ExternalTrustDomain = root.ExternalTrustDomain,
            NotBefore = From(root.NotBefore),
            NotAfter = From(root.NotAfter),
            RootCert = root.RootCert,
            IntermediateCerts = { root.IntermediateCerts ?? [] },
            Active = root.Active,
            RotatedOutAt = From(root.RotatedOutAt),
            PrivateKeyType = root.PrivateKeyType,
            PrivateKeyBits = root.PrivateKeyBits,
            RaftIndex = new() { CreateIndex = root.CreateIndex, ModifyIndex = root.ModifyIndex },
        };

    private static Timestamp From(GoTime time) => Timestamp.FromDateTimeOffset(time.ToDateTimeOffset());
}
