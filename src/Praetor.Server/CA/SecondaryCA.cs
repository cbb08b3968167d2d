using Praetor.Acl.Tokens;
using Praetor.Mesh.CA;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.ServerCalls;
using static Praetor.Server.CA.CAException;

namespace Praetor.Server.CA;

/// <summary>
/// Obtains the intermediate certificate with which a secondary datacenter signs its leaf certificates. The intermediate
/// chains to the active root certificate of the primary datacenter.
/// </summary>
/// <remarks>
/// The provider stores the intermediate certificate first, and a separate log entry then stores the root certificates.
/// If a leader finds only the first step done, its provider is not in use, and the leader starts again.
/// </remarks>
internal sealed class SecondaryCA(CAStore store, IServerLink primary, ServerSettings settings, ServerSeams seams)
{
    private readonly Intermediates _intermediates = new(seams.Certificates, seams.Time);

    /// <summary>
    /// Reads the primary datacenter's root certificates with a blocking query that waits up to a minute.
    /// </summary>
    public async ValueTask<IndexedCARoots> PrimaryRootsAsync(ulong index, CancellationToken cancellationToken)
    {
        var request = new DCSpecificRequest
        {
            Datacenter = settings.PrimaryDatacenter,
            MinQueryIndex = index,
            MaxQueryTime = ReplicationLoop.WaitMax,
            ReturnIfIndexIsLower = true,
        };
        return GetValueOrThrow(await primary.CallAsync(CAMethods.Roots, request, cancellationToken));
    }

    /// <summary>
    /// Whether the intermediate is under the active root of the primary datacenter, and in the first half of its life.
    /// </summary>
    public bool IsCurrent(CAState state, IndexedCARoots roots) =>
        state.Active?.ID == roots.ActiveRootID && _intermediates.IsYoung(state);

    /// <summary>Gets an intermediate for a new key, and stores it with the root and the configuration.</summary>
    public async ValueTask RenewAsync(
        CAState state,
        ICAProvider provider,
        CAConfiguration wanted,
        IndexedCARoots roots,
        bool isRenewal,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        var root =
            roots.Roots?.FirstOrDefault(it => it.ID == roots.ActiveRootID)
            ?? throw new CAException(RpcErrorCode.NotReady, "the primary datacenter has no active root certificate");
        var names = CANames.CreateForSecondary(provider.Name, roots.TrustDomain, seams.Ids);
        var pending = await provider.NewIntermediateAsync(state, names, cancellationToken);
        var request = new CASignRequest
        {
            Datacenter = settings.PrimaryDatacenter,
            Token = seams.AgentTokens[AgentTokenKind.Replication],
            CSR = pending.Request,
        };
        var pem = GetValueOrThrow(await primary.CallAsync(CAMethods.SignIntermediate, request, cancellationToken));

        // As in Consul, a renewal appends the intermediate certificate, and a change of the configuration replaces the
        // earlier ones.
        var before =
            isRenewal && state.Active?.ID == root.ID
                ? root with
                {
                    IntermediateCerts = state.Active.IntermediateCerts,
                }
                : root;
        var active = await _intermediates.InstallAsync(pending, pem, before, names.Uris[0]);
        await store.SetAsync(
            state,
            RootList.WithActive(state.Roots, active, seams.Time.GetUtcNow()),
            wanted with
            {
                ClusterID = roots.TrustDomain.Split('.')[0],
            },
            author,
            cancellationToken
        );
    }
}
