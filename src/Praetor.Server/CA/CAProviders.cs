using Praetor.Mesh.CA;
using Praetor.Model.Mesh;
using Praetor.Server.CA.Vault;
using Praetor.Server.Commands;
using static Praetor.Server.CA.CAException;

namespace Praetor.Server.CA;

/// <summary>
/// Returns the provider for a CA configuration. Vault providers hold tokens, so they are kept while this server is the
/// leader. This class is thread-safe.
/// </summary>
internal sealed class CAProviders(CAStore store, ServerSettings settings, ServerSeams seams)
{
    // One provider for the stored configuration, and one for its replacement.
    private const int KeptMax = 2;

    private readonly VaultConfig? _ofFiles =
        settings.CA is { } own && VaultSettings.Parse(own).TryGet(out var vault, out _) ? vault : null;

    // Guards _kept, which has the most recently used provider last.
    private readonly Lock _gate = new();
    private readonly List<VaultProvider> _kept = [];

    /// <exception cref="CAException">The configuration cannot be used.</exception>
    public ICAProvider Create(CAState state, CAConfiguration configuration, CommandAuthor author)
    {
        var isStored = ReferenceEquals(configuration, state.Configuration);
        var common = (isStored ? state.Settings : null) ?? GetValueOrThrow(ProviderSettings.Parse(configuration));
        if (configuration.Provider == ProviderSettings.Vault)
        {
            return GetOrCreateVault(common, GetValueOrThrow(VaultSettings.Parse(configuration)));
        }

        var id = ComputeStateId(common);
        var isSame = isStored || (state is { Signer: not null, Settings: { } stored } && ComputeStateId(stored) == id);
        return new BuiltInProvider(common, id, isSame ? state.Signer : null, store, author, seams);
    }

    /// <summary>
    /// Drops the cached Vault providers. The next provider logs in and sets up its mount again, because another leader
    /// may have changed the mount.
    /// </summary>
    public void Forget()
    {
        lock (_gate)
        {
            _kept.Clear();
        }
    }

    private string ComputeStateId(CAProviderConfig common) =>
        ProviderSettings.ComputeStateId(common, settings.IsPrimary);

    private VaultProvider GetOrCreateVault(CAProviderConfig common, VaultConfig config)
    {
        if (VaultSettings.Authorize(config, _ofFiles) is { } denial)
        {
            throw new CAException($"error configuring provider: {denial}");
        }

        lock (_gate)
        {
            var provider =
                _kept.Find(it => it.Common == common && it.Config.SameContent(config))
                ?? new VaultProvider(common, config, settings.IsPrimary, seams);
            _kept.Remove(provider);
            _kept.Add(provider);
            _kept.RemoveRange(0, Math.Max(0, _kept.Count - KeptMax));
            return provider;
        }
    }
}
