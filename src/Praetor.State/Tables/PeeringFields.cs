namespace Praetor.State.Tables;

/// <summary>Field numbers of Consul's message <c>Peering</c>.</summary>
internal static class PeeringFields
{
    public const int Id = 1;
    public const int Name = 2;
    public const int DeletedAt = 4;
    public const int Meta = 5;
    public const int State = 6;
    public const int CertificateAuthorities = 8;

    /// <summary>Only the side that dials has them.</summary>
    public const int ServerAddresses = 10;
    public const int CreateIndex = 11;
    public const int ModifyIndex = 12;
    public const int Remote = 17;

    /// <summary>The value of <see cref="State"/> of a new peering.</summary>
    public const ulong StatePending = 1;

    /// <summary>The value of <see cref="State"/> of a peering whose imported records the leader is removing.</summary>
    public const ulong StateDeleting = 5;

    /// <summary>The value of <see cref="State"/> of a peering that the other side ended.</summary>
    public const ulong StateTerminated = 6;
}

/// <summary>Field numbers of Consul's message <c>PeeringTrustBundle</c>.</summary>
internal static class TrustBundleFields
{
    public const int PeerName = 2;
    public const int RootCertificates = 4;
    public const int CreateIndex = 6;
    public const int ModifyIndex = 7;
}

/// <summary>Field numbers of Consul's message <c>PeeringSecrets</c>.</summary>
internal static class PeeringSecretsFields
{
    public const int PeerId = 1;

    /// <summary>A message whose field 1 is the secret that establishes the peering, once.</summary>
    public const int Establishment = 2;

    /// <summary>A message with the secrets of the stream: in use, and offered.</summary>
    public const int Stream = 3;

    public const int SecretInEstablishment = 1;
    public const int ActiveInStream = 1;
    public const int PendingInStream = 2;
}
