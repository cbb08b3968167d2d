using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Mesh.CA;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.CA.Vault;
using Praetor.Server.Commands;
using static Praetor.Server.CA.CAException;

namespace Praetor.Server.CA;

/// <summary>
/// Makes all changes to the CA, one at a time. Each change reads the state again and proposes only the difference. A
/// leader therefore continues what an earlier leader began, whether that was Praetor or Consul. A restore aborts the
/// change in progress at its next write.
/// </summary>
internal sealed partial class CAChanges(
    CAStore store,
    CAProviders providers,
    PrimaryCA primary,
    SecondaryCA secondary,
    ServerSettings settings,
    ServerSeams seams,
    ILogger<CAChanges> logger
)
{
    /// <summary>The interval between checks for unused root certificates, as in Consul.</summary>
    public static readonly TimeSpan PruningInterval = TimeSpan.FromHours(1);

    // Held during a change. Guards the field below.
    private readonly AsyncSlots _turn = new(1);
    private long _pruned = seams.Time.GetTimestamp();

    /// <summary>
    /// Ensures that the primary datacenter has a root certificate, and that Vault has a current intermediate
    /// certificate. Returns the index of the roots.
    /// </summary>
    public ValueTask<RpcResult<ulong>> SettlePrimaryAsync(CAConfiguration first, CancellationToken cancellationToken) =>
        ChangeAsync(
            first,
            (state, stored) => primary.SettleAsync(state, stored, cancellationToken),
            CommandAuthor.None,
            cancellationToken
        );

    /// <summary>
    /// Ensures that a secondary datacenter has a current intermediate certificate under the active root.
    /// </summary>
    public ValueTask<RpcResult<ulong>> SettleSecondaryAsync(
        CAConfiguration first,
        IndexedCARoots roots,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(
            first,
            async (state, stored) =>
            {
                var provider = providers.Create(state, stored, CommandAuthor.None);
                if (!await provider.IsInUseAsync(state, cancellationToken) || !secondary.IsCurrent(state, roots))
                {
                    await secondary.RenewAsync(
                        state,
                        provider,
                        stored,
                        roots,
                        isRenewal: true,
                        CommandAuthor.None,
                        cancellationToken
                    );
                }
            },
            CommandAuthor.None,
            cancellationToken
        );

    /// <summary>
    /// Replaces the CA configuration. A change to the key or root settings rotates the root certificate, or the
    /// intermediate certificate in a secondary datacenter.
    /// </summary>
    /// <remarks>
    /// The change completes even if the client disconnects. Otherwise the next change could read the state before the
    /// last log entry is applied, and delete the new root's key as unused.
    /// </remarks>
    public ValueTask<RpcResult<ulong>> ConfigureAsync(
        CAConfiguration given,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(
            given,
            (state, stored) => ConfigureAsync(state, stored, given, author, CancellationToken.None),
            author,
            cancellationToken
        );

    /// <summary>Replaces the given root certificate, if it is still active, by one with a new private key.</summary>
    public ValueTask<RpcResult<ulong>> RotateAsync(
        string rootId,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        if (!settings.IsPrimary)
        {
            throw new CAException(
                $"the root certificate belongs to the primary datacenter. Rotate it in {settings.PrimaryDatacenter}"
            );
        }

        return ChangeAsync(
            store.Read().Configuration ?? throw new CAException(RpcError.CANotInitialized),
            (state, stored) =>
                state.Active?.ID == rootId
                    ? ConfigureAsync(
                        state,
                        stored,
                        RootRotation.WithNewKey(stored, seams.Certificates),
                        author,
                        CancellationToken.None
                    )
                    : throw new CAException(
                        "the given root certificate is not the active one. It may have been rotated already"
                    ),
            author,
            cancellationToken
        );
    }

    /// <summary>Removes the inactive root certificates, and returns their IDs.</summary>
    /// <param name="validate">Gets the active root certificate, if there is something to remove.</param>
    /// <exception cref="CAException">The validation or the write has failed.</exception>
    public async ValueTask<IReadOnlyList<string>> DropOldRootsAsync(
        Func<CARoot, RpcError?> validate,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        await _turn.AcquireAsync(cancellationToken);
        try
        {
            var state = store.ReadNewest();
            var active = state.Active ?? throw new CAException(RpcError.CANotInitialized);
            var isActive = state.Roots.ToLookup(static it => it.Value.Active);
            if (!isActive[false].Any())
            {
                return [];
            }

            if (validate(active) is { } fault)
            {
                throw new CAException(fault);
            }

            await store.SetAsync(state, [.. isActive[true]], configuration: null, author, CancellationToken.None);
            LogDropped(logger, active.ID);
            return [.. isActive[false].Select(static it => it.Value.ID)];
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Waits until all CA changes in progress have finished.</summary>
    public async ValueTask EndedAsync(CancellationToken cancellationToken)
    {
        await _turn.AcquireAsync(cancellationToken);
        _turn.Release();
    }

    private async ValueTask ConfigureAsync(
        CAState state,
        CAConfiguration stored,
        CAConfiguration given,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        if (given.ModifyIndex != 0 && given.ModifyIndex != stored.ModifyIndex)
        {
            // Do not report a temporary conflict, because a retry would send the same outdated index.
            throw new CAException(WellKnownErrors.CAConfigurationChanged);
        }

        if (given.State is { Count: > 0 } && !IsSame(stored, stored with { State = given.State }))
        {
            throw new CAException(new RpcError(RpcErrorCode.ReadOnlyField, WellKnownErrors.CAStateReadOnly));
        }

        // Drop the cached providers, because a later provider may have changed their Vault mounts.
        providers.Forget();
        var provider = providers.Create(state, given, author);
        if (ProviderSettings.ValidateChange(stored, given) is { } fault)
        {
            throw new CAException(fault);
        }

        var wanted = given with
        {
            ClusterID = stored.ClusterID,
            State = null,
            CreateIndex = 0,
            ModifyIndex = stored.ModifyIndex,
        };
        if (await provider.IsInUseAsync(state, cancellationToken))
        {
            if (!IsSame(stored, wanted))
            {
                await store.SetAsync(state, wanted, author, cancellationToken);
            }
        }
        else if (settings.IsPrimary)
        {
            await primary.ActivateAsync(state, provider, wanted, author, cancellationToken);
        }
        else
        {
            var roots = await secondary.PrimaryRootsAsync(0, cancellationToken);
            await secondary.RenewAsync(state, provider, wanted, roots, isRenewal: false, author, cancellationToken);
        }

        if (stored.Provider == ProviderSettings.Vault && state.Active is not null)
        {
            await CleanUpAsync(state, stored, provider, cancellationToken);
        }
    }

    /// <summary>
    /// Only logs a failure. The CA change is complete, and an unreachable old Vault may have been the reason for the
    /// change.
    /// </summary>
    private async ValueTask CleanUpAsync(
        CAState before,
        CAConfiguration old,
        ICAProvider next,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (providers.Create(before, old, CommandAuthor.None) is VaultProvider vault)
            {
                await vault.CleanUpAsync(next, cancellationToken);
            }
        }
        catch (CAException failed)
        {
            LogNotCleanedUp(logger, failed.Message);
        }
    }

    private static bool IsSame(CAConfiguration one, CAConfiguration other) =>
        new StoredRecord<CAConfiguration>(one).SameContent(new(other));

    /// <param name="first">Stored before the change if the state has no configuration.</param>
    /// <param name="change">Gets the state and its configuration.</param>
    /// <param name="author">The author of the commands before and after the change.</param>
    /// <param name="cancellationToken">Cancels the wait for earlier changes.</param>
    private async ValueTask<RpcResult<ulong>> ChangeAsync(
        CAConfiguration first,
        Func<CAState, CAConfiguration, ValueTask> change,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        await _turn.AcquireAsync(cancellationToken);
        try
        {
            return await CatchAsync(async () =>
            {
                var before = store.ReadNewest();
                if (before.Configuration is null)
                {
                    await store.SetAsync(
                        before,
                        BuildFirstConfiguration(before, first),
                        author,
                        CancellationToken.None
                    );
                    before = store.Read();
                }

                // The configuration is missing only if a snapshot was restored meanwhile.
                await change(before, before.Configuration ?? throw new CAException(RpcError.CANotInitialized));
                var after = store.ReadNewest();
                if (
                    after.Active is { } active
                    && (active.ID, active.SigningKeyID) != (before.Active?.ID, before.Active?.SigningKeyID)
                )
                {
                    LogSigningKey(logger, active.ID, active.SigningKeyID);
                }

                await RemoveUnusedAsync(after, author, CancellationToken.None);
                return after.RootsIndex;
            });
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>
    /// Builds the first CA configuration. An unusable configuration is rejected before it is stored, so the operator
    /// only needs to correct the agent's file.
    /// </summary>
    private CAConfiguration BuildFirstConfiguration(CAState state, CAConfiguration given)
    {
        providers.Create(state, given, CommandAuthor.None);
        var cluster = given.ClusterID.Length > 0 ? NameCase.Lower(given.ClusterID) : seams.Ids.NewUuid();
        return new CAConfiguration
        {
            ClusterID = settings.IsPrimary ? cluster : "",
            Provider = given.Provider,
            Config = given.Config,
        };
    }

    /// <summary>Deletes the keys of earlier providers, and the roots whose leaves have all expired.</summary>
    private async ValueTask RemoveUnusedAsync(CAState state, CommandAuthor author, CancellationToken cancellationToken)
    {
        if (state is not { CanSign: true, Settings: { } provider })
        {
            return;
        }

        // A secondary datacenter never deletes the key of a root certificate. If it has such a key, it was once the
        // primary, and may have been demoted by mistake.
        foreach (
            var unused in state.Providers.Where(it =>
                it.ID != state.Provider?.ID
                && (settings.IsPrimary || it is not { RootCert: not "", IntermediateCert: "" })
            )
        )
        {
            await store.DeleteProviderAsync(state, unused.ID, author, cancellationToken);
        }

        if (seams.Time.GetElapsedTime(_pruned) < PruningInterval)
        {
            return;
        }

        _pruned = seams.Time.GetTimestamp();
        var kept = RootList.Pruned(state.Roots, provider.LeafCertTTL.ToTimeSpan(), seams.Time.GetUtcNow());
        if (kept.Count < state.Roots.Count)
        {
            await store.SetAsync(state, kept, configuration: null, author, cancellationToken);
        }
    }

    [LoggerMessage(
        LogLevel.Information,
        "the certificate authority signs with a new certificate: root={Root} signing_key_id={KeyId}"
    )]
    private static partial void LogSigningKey(ILogger logger, string root, string keyId);

    [LoggerMessage(LogLevel.Information, "Dropped all root certificates except the active one: root={Root}")]
    private static partial void LogDropped(ILogger logger, string root);

    [LoggerMessage(
        LogLevel.Warning,
        "could not delete the Vault mount of the old intermediate certificate. Delete the mount manually: error={Error}"
    )]
    private static partial void LogNotCleanedUp(ILogger logger, string error);
}
