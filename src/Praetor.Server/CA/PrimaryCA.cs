using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;
using Praetor.Mesh.CA;
using Praetor.Model.Mesh;
using Praetor.Server.CA.Vault;
using Praetor.Server.Commands;

namespace Praetor.Server.CA;

/// <summary>
/// Creates and rotates the root certificate in the primary datacenter. With Vault, it also creates the intermediate
/// certificate under that root.
/// </summary>
/// <remarks>
/// A rotation has these steps:
/// 1. The new provider creates its root certificate.
/// 2. The old provider cross-signs that certificate.
/// 3. Vault gets an intermediate certificate.
/// 4. One log entry replaces the root certificates and the configuration.
/// Nothing uses the new root certificate before step 4, so the leader may fail at any point.
/// </remarks>
internal sealed class PrimaryCA(CAStore store, CAProviders providers, ServerSeams seams)
{
    private const string NoCrossSigning =
        "The current CA Provider does not support cross-signing. You can try again with ForceWithoutCrossSigningSet but this may cause disruption - see documentation for more.";

    private const string ByForce = "set a configuration with ForceWithoutCrossSigning to replace it";

    private readonly ICertificateIssuer _issuer = seams.Certificates;
    private readonly Intermediates _intermediates = new(seams.Certificates, seams.Time);

    /// <summary>
    /// Creates the first root certificate. With Vault, also renews the intermediate certificate if Vault lacks the
    /// stored one, or if half of its lifetime has passed.
    /// </summary>
    /// <exception cref="CAException">
    /// For example, the root's key is lost. Only an operator may replace the root then, because that cuts off every
    /// proxy.
    /// </exception>
    public async ValueTask SettleAsync(CAState state, CAConfiguration stored, CancellationToken cancellationToken)
    {
        var provider = providers.Create(state, stored, CommandAuthor.None);
        if (state.Active is not { } active)
        {
            await ActivateAsync(state, provider, stored, CommandAuthor.None, cancellationToken);
            return;
        }

        var isInUse = await provider.IsInUseAsync(state, cancellationToken);
        if (provider is not VaultProvider vault)
        {
            Require(
                isInUse,
                $"the state store has no private key for the active root certificate ({active.ID}); {ByForce}"
            );
        }
        else if (!isInUse || !_intermediates.IsYoung(state))
        {
            var id = await vault.RootIdAsync(cancellationToken);
            Require(
                id == active.ID,
                $"stored CA root {GoQuote.Quote(id)} is not the active root ({active.ID}); {ByForce}"
            );
            var renewed = await WithIntermediateAsync(state, vault, active, cancellationToken);
            await StoreAsync(state, renewed, configuration: null, CommandAuthor.None, cancellationToken);
        }
    }

    /// <summary>Activates a provider's root certificate, and stores the configuration in the same log entry.</summary>
    public async ValueTask ActivateAsync(
        CAState state,
        ICAProvider provider,
        CAConfiguration wanted,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        var isCrossSigned = state.Active is not null && !wanted.ForceWithoutCrossSigning;
        Require(!isCrossSigned || state is { CanSign: true, Settings.DisableCrossSigning: false }, NoCrossSigning);
        var pem = await provider.RootAsync(state, cancellationToken);
        var root = RootList.CreateRecord(pem, _issuer.GetDetails(pem), wanted);
        if (provider is VaultProvider { Common.LeafCertTTL: var leafLifetime } && root.ID != state.Active?.ID)
        {
            // Vault signs no certificate that would outlive its issuer.
            Require(
                _issuer.GetDetails(pem).Terms.NotAfter - seams.Time.GetUtcNow() > leafLifetime.ToTimeSpan(),
                $"the root certificate in Vault expires within LeafCertTTL ({leafLifetime}), so Vault could not sign "
                    + "any leaf certificate. Use a RootPKIPath with a longer-lived root certificate"
            );
        }

        if (root.ID == state.Active?.ID)
        {
            // The new configuration yields the same root certificate, so keep its intermediates.
            root = root with
            {
                IntermediateCerts = state.Active.IntermediateCerts,
            };
        }
        else if (isCrossSigned && state is { Active: { } old, Configuration: { } stored })
        {
            var crossSigned = await providers.Create(state, stored, author).CrossSignAsync(pem, cancellationToken);
            // Verify the chain, because the root certificate in Vault's mount may have been replaced.
            Require(
                stored.Provider != ProviderSettings.Vault
                    || _issuer.ValidateChain(crossSigned, old.RootCert, seams.Time.GetUtcNow()) is null,
                $"Vault cannot cross-sign with the active root ({old.ID}); {ByForce}"
            );
            root = root with { IntermediateCerts = [crossSigned] };
        }

        if (provider is VaultProvider vault)
        {
            root = await WithIntermediateAsync(state, vault, root, cancellationToken);
        }

        await StoreAsync(state, root, wanted, author, cancellationToken);
    }

    private static void Require(bool condition, string fault)
    {
        if (!condition)
        {
            throw new CAException(fault);
        }
    }

    private async ValueTask<CARoot> WithIntermediateAsync(
        CAState state,
        VaultProvider vault,
        CARoot root,
        CancellationToken cancellationToken
    )
    {
        var names = CANames.CreateForPrimary(vault.Name, state.TrustDomain, seams.Ids);
        var pending = await vault.NewIntermediateAsync(state, names, cancellationToken);
        var request = new CheckedRequest(pending.Request, _issuer.ParseRequest(pending.Request).Key, names);
        var pem = await vault.SignIntermediateAsync(request, cancellationToken);
        return await _intermediates.InstallAsync(pending, pem, root, names.Uris[0]);
    }

    private ValueTask StoreAsync(
        CAState state,
        CARoot active,
        CAConfiguration? configuration,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) =>
        store.SetAsync(
            state,
            RootList.WithActive(state.Roots, active, seams.Time.GetUtcNow()),
            configuration,
            author,
            cancellationToken
        );
}
