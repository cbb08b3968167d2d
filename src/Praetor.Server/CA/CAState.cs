using Praetor.Foundation.Signing;
using Praetor.Mesh.CA;
using Praetor.Mesh.Spiffe;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.State;

namespace Praetor.Server.CA;

/// <summary>
/// The CA's records in one version of the replicated state. A server keeps no other copy of them in memory.
/// </summary>
internal sealed class CAState
{
    public CAState(StateView view, bool isPrimary)
    {
        Version = view.Version;
        Configuration = view.CAConfiguration;
        (Roots, RootsIndex) = view.StoredCARoots();
        Providers = view.CAProviderStates;
        Active = Roots.Select(static root => root.Value).FirstOrDefault(static root => root.Active);
        Settings =
            Configuration is { } stored && ProviderSettings.Parse(stored).TryGet(out var read, out _) ? read : null;
        var isVault = Configuration?.Provider == ProviderSettings.Vault;
        Provider = (Settings is null || isVault ? [] : ProviderSettings.ListStateIds(Settings, isPrimary))
            .Select(id => Providers.FirstOrDefault(provider => provider.ID == id))
            .FirstOrDefault(static provider => provider is not null);
        Signer = FindSigner(Provider, Active, isPrimary);
        Intermediate = (isVault || !isPrimary) && Active?.IntermediateCerts is [.., var newest] ? newest : null;
        CanSign = isVault ? Settings is not null && Intermediate is not null : Signer is not null;
    }

    /// <summary>Tells a later write whether a restore has replaced these records.</summary>
    public StateVersion Version { get; }

    /// <summary>Null until a leader has stored a configuration.</summary>
    public CAConfiguration? Configuration { get; }

    /// <summary>Null unless the configuration is valid.</summary>
    public CAProviderConfig? Settings { get; }

    public IReadOnlyList<StoredRecord<CARoot>> Roots { get; }

    /// <summary>The index of the last change to the roots. The next change uses it for check-and-set.</summary>
    public ulong RootsIndex { get; }

    public CARoot? Active { get; }

    /// <summary>All records of the built-in provider, including leftovers from failed changes.</summary>
    public IReadOnlyList<CAProviderState> Providers { get; }

    /// <summary>The record that belongs to the configuration.</summary>
    public CAProviderState? Provider { get; }

    /// <summary>
    /// The built-in provider's key and certificate; null unless the active root publishes that certificate.
    /// </summary>
    public Signer? Signer { get; }

    /// <summary>
    /// The intermediate certificate that signs this datacenter's leaf certificates, in PEM. Null if the root
    /// certificate signs them, or if there is none yet.
    /// </summary>
    public string? Intermediate { get; }

    /// <summary>Whether the state contains everything that is needed to sign leaf certificates.</summary>
    public bool CanSign { get; }

    public string TrustDomain => SpiffeId.GetTrustDomain(Configuration?.ClusterID ?? "");

    private static Signer? FindSigner(CAProviderState? provider, CARoot? active, bool isPrimary)
    {
        if (provider is not { PrivateKey.Length: > 0 } || active is null)
        {
            return null;
        }

        var (own, published) = isPrimary
            ? (provider.RootCert, active.RootCert)
            : (provider.IntermediateCert, active.IntermediateCerts is [.., var newest] ? newest : null);
        return own.Trim() == published?.Trim() ? new Signer(provider.PrivateKey, own) : null;
    }
}
