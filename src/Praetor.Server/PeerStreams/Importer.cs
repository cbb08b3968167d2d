using System.Security.Cryptography;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Operations;
using Praetor.Model.PeerStreams;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;
using Praetor.Server.Commands;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// Imports the resources that one stream receives, one at a time. Only differences from the state are written to the
/// Raft log.
/// </summary>
/// <param name="peering">The peering when the stream began.</param>
/// <param name="pace">The peering's rate limit, from <see cref="NewPace"/>.</param>
/// <param name="parts">The server.</param>
internal sealed class Importer(Peering peering, TokenBucket pace, StreamParts parts)
{
    // The entries of a batch share one disk write. Other writes wait for at most one batch.
    private const int BatchMax = 64;

    // Allows ten changes a second, because a change to a peering or its roots wakes the queries of many proxies.
    private const int RecordCost = 1000;

    // Limits the diffs to half of a processor, however expensive the peer has made its stored data.
    private const int CostOfMillisecond = 20;

    private const string PemStart = "-----BEGIN";

    private static readonly RpcError Inactive = new(RpcErrorCode.Interrupted, "the peering is no longer active");

    private readonly ImportQuota _quota = new(peering.Name, SizeLimits.Peers.StoredBytes);

    /// <summary>
    /// Creates a peering's rate limit. Each message, KiB, log entry and touched instance costs one token. The burst
    /// allows a first import of 20,000 instances, and the sustained rate takes about a third of the apply loop's time.
    /// A peer above the limit is read more slowly.
    /// </summary>
    public static TokenBucket NewPace(TimeProvider time) => new(perSecond: 10_000, burst: 50_000, time);

    /// <summary>Waits until the rate limit allows work of this cost.</summary>
    public Task PaceAsync(int cost, CancellationToken cancellationToken) =>
        pace.TryReserve(TimeSpan.MaxValue, cost) is { Ticks: > 0 } pause
            ? Task.Delay(pause, parts.Time, cancellationToken)
            : Task.CompletedTask;

    /// <returns>
    /// Null if the resource is stored. After an error of the kind <see cref="RpcErrorKind.LeaderUnavailable"/>, the
    /// stream must start again. Any other error rejects the resource.
    /// </returns>
    public async ValueTask<RpcError?> ImportAsync(PeerResponse response, CancellationToken cancellationToken) =>
        response.Resource switch
        {
            InstancesResource it => await ImportAsync(response.Id, it.Instances, cancellationToken),
            NamesResource it when ImportRules.ValidateNames(it.Names) is { } fault => RpcError.Invalid(fault),
            NamesResource it => await RemoveUnlistedAsync(it.Names, cancellationToken),
            RootsResource it => await ImportAsync(it.Bundle, cancellationToken),
            AddressesResource it => await ImportAddressesAsync(it.Addresses, cancellationToken),
            var other => RpcError.Invalid((other as MalformedResource)?.Fault ?? "unknown resource"),
        };

    private async ValueTask<RpcError?> ImportAsync(
        string name,
        IReadOnlyList<CheckServiceNode> instances,
        CancellationToken cancellationToken
    )
    {
        if (
            (ImportRules.Validate(name, instances) ?? AllowedNetworks.Validate(Stored() ?? peering, instances)) is
            { } fault
        )
        {
            return RpcError.Invalid(fault);
        }

        // The cost of the diff also depends on the stored instances.
        var stored = parts.Store.View().CheckServiceNodes(null, new ServiceKey(name, peering.Name)).Value.Count;
        await PaceAsync((instances.Count + stored) / 8, cancellationToken);

        var began = parts.Time.GetTimestamp();
        var view = parts.Store.View();
        var usable = parts.Versions.Usable;
        var dropsPorts =
            usable < FeatureLevel.AllFeatures
            && FeatureSearch.In(instances.Select(static it => it.Service))?.Level > usable;
        var wanted = ImportRules.Rewritten(peering.Name, instances, dropsPorts);
        var plan = new ImportPlan(view, new ServiceKey(name, peering.Name), wanted);
        var excess = plan.Entries.Count == 0 ? null : _quota.Admit(view, name, wanted);
        var comparing = (int)parts.Time.GetElapsedTime(began).TotalMilliseconds * CostOfMillisecond;
        await PaceAsync(plan.Visits + comparing, cancellationToken);
        return excess is null ? await ProposeAsync(plan, cancellationToken) : RpcError.Invalid(excess);
    }

    private async ValueTask<RpcError?> RemoveUnlistedAsync(
        IReadOnlyList<string> names,
        CancellationToken cancellationToken
    )
    {
        var (listed, stored) = (names.ToHashSet(NameCase.Comparer), parts.Store.View().ListImportedNames(peering.Name));
        await PaceAsync(stored.Count / 64, cancellationToken);
        foreach (var name in stored.Where(it => !ExportedInstances.IsKeptBy(listed, it)))
        {
            if (await ImportAsync(name, (IReadOnlyList<CheckServiceNode>)[], cancellationToken) is { } error)
            {
                return error;
            }
        }

        return null;
    }

    private async ValueTask<RpcError?> ProposeAsync(ImportPlan plan, CancellationToken cancellationToken)
    {
        foreach (var batch in plan.Entries.Chunk(BatchMax))
        {
            await PaceAsync(batch.Length, cancellationToken);
            if (cancellationToken.IsCancellationRequested || Stored() is null)
            {
                return Inactive;
            }

            var results = await Task.WhenAll([.. batch.Select(ProposeAsync)]);
            if (results.OfType<RpcError>().MinBy(static it => it.Kind != RpcErrorKind.LeaderUnavailable) is { } error)
            {
                return error;
            }
        }

        return null;
    }

    /// <summary>
    /// Cannot be cancelled. The leader removes a deleted peering's imports once its stream has closed, so no entry may
    /// still be pending then.
    /// </summary>
    private async Task<RpcError?> ProposeAsync(WriteRequest entry) =>
        (
            entry is RegisterRequest registration
                ? await parts.Proposals.ProposeAsync(
                    MessageType.Register,
                    registration,
                    CommandAuthor.None,
                    CancellationToken.None
                )
                : await parts.Proposals.ProposeAsync(
                    MessageType.Deregister,
                    (DeregisterRequest)entry,
                    CommandAuthor.None,
                    CancellationToken.None
                )
        ).Error;

    private async ValueTask<RpcError?> ImportAsync(PeeringTrustBundle sent, CancellationToken cancellationToken)
    {
        await PaceAsync(RecordCost, cancellationToken);
        var bundle = new PeeringTrustBundle
        {
            PeerName = peering.Name,
            TrustDomain = sent.TrustDomain,
            RootPems = { sent.RootPems },
            ExportedPartition = sent.ExportedPartition,
        };
        var view = parts.Store.View();
        if ((ImportRules.Validate(bundle, view) ?? ValidateRoots(bundle)) is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        var stored = view.TrustBundle(null, peering.Name).Value;
        stored?.CreateIndex = 0;
        stored?.ModifyIndex = 0;
        if (Stored() is not { } record)
        {
            return Inactive;
        }

        if (bundle.Equals(stored) && record.PeerCaPems.Equals(bundle.RootPems))
        {
            return null;
        }

        return await parts.WriteAsync(
            MessageType.PeeringTrustBundleWrite,
            new PeeringTrustBundleWriteRequest { Bundle = bundle }
        );
    }

    /// <summary>
    /// Parses each root certificate, because Envoy rejects a whole listener if one root is unreadable.
    /// </summary>
    private string? ValidateRoots(PeeringTrustBundle bundle)
    {
        try
        {
            foreach (var root in bundle.RootPems)
            {
                // With an external CA, a root is a chain. A text without any PEM block is validated as a whole.
                var blocks = root.Split(PemStart).Skip(1).Select(static it => PemStart + it);
                foreach (var block in blocks.DefaultIfEmpty(root))
                {
                    parts.Certificates.GetDetails(block);
                }
            }

            return null;
        }
        catch (CryptographicException damaged)
        {
            return $"a root certificate is invalid: {damaged.Message}";
        }
    }

    private async ValueTask<RpcError?> ImportAddressesAsync(
        IReadOnlyList<string> addresses,
        CancellationToken cancellationToken
    )
    {
        await PaceAsync(RecordCost, cancellationToken);
        if (Stored() is not { } record)
        {
            return Inactive;
        }

        var fault = record.IsDialer
            ? ImportRules.ValidateAddresses(addresses) ?? AllowedNetworks.ValidateAddresses(record, addresses)
            : "only the dialing cluster accepts server addresses";
        if (fault is not null)
        {
            return RpcError.Invalid(fault);
        }

        if (record.PeerServerAddresses.SequenceEqual(addresses, StringComparer.Ordinal))
        {
            return null;
        }

        record.PeerServerAddresses.Clear();
        record.PeerServerAddresses.AddRange(addresses);
        record.State = PeeringState.Undefined;
        return await parts.WriteAsync(MessageType.PeeringWrite, new PeeringWriteRequest { Peering = record });
    }

    /// <summary>A copy of the peering as it is now; null if it is no longer active.</summary>
    private Peering? Stored() =>
        parts.Store.View().PeeringById(null, peering.Id).Value is { IsActive: true } stored ? stored : null;
}
