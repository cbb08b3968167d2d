using Praetor.Foundation.Signing;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.State;
using Praetor.State.Watches;
using static Praetor.Server.CA.CAException;

namespace Praetor.Server.CA;

/// <summary>Reads the CA's state, and proposes its log entries in Consul's format.</summary>
/// <remarks>
/// A proposal throws <see cref="CAException"/> if it fails, if its condition does not hold, or if a restore has
/// replaced the state that the change has read.
/// </remarks>
internal sealed class CAStore(StateStore store, Proposals proposals, ServerSettings settings, TimeProvider time)
{
    // As in Consul, certificates are backdated by this much, for hosts whose clock is behind.
    private static readonly TimeSpan ClockSkewMax = TimeSpan.FromMinutes(1);

    public CAState Read() => new(store.View(), settings.IsPrimary);

    /// <summary>
    /// Reads a state that includes all entries of earlier leaders. A change must start from that state, because it
    /// deletes keys unconditionally.
    /// </summary>
    public CAState ReadNewest() => proposals.HasNewestState ? Read() : throw new CAException(RpcError.NoLeader);

    /// <summary>
    /// Starts watching the root certificates and the configuration. Call this before reading the state, so that no
    /// change is missed.
    /// </summary>
    public WatchSet Watch()
    {
        var watch = new WatchSet();
        store.View().CARoots(watch);
        return watch;
    }

    /// <summary>Waits until the watch fires, the timeout expires or the term ends.</summary>
    public async ValueTask WaitAsync(WatchSet watch, TimeSpan max, CancellationToken term)
    {
        using var due = new CancellationTokenSource(max, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(due.Token, term);
        await watch.WaitAsync(ended.Token);
    }

    /// <summary>
    /// Writes the configuration, if its <see cref="CAConfiguration.ModifyIndex"/> is 0 or matches the stored index.
    /// </summary>
    public ValueTask SetAsync(
        CAState read,
        CAConfiguration configuration,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) =>
        ProposeAsync(read, new CARequest { Op = "set-config", Config = new(configuration) }, author, cancellationToken);

    /// <summary>
    /// Replaces the roots, and the configuration if one is given, unless they have changed since they were read.
    /// </summary>
    public ValueTask SetAsync(
        CAState read,
        IReadOnlyList<StoredRecord<CARoot>> roots,
        CAConfiguration? configuration,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) =>
        ProposeAsync(
            read,
            new CARequest
            {
                Op = configuration is null ? "set-roots" : "set-roots-config",
                Index = read.RootsIndex,
                Roots = roots,
                Config = configuration is null ? null : new(configuration),
            },
            author,
            cancellationToken
        );

    public ValueTask SetAsync(
        CAState read,
        CAProviderState provider,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) =>
        ProposeAsync(
            read,
            new CARequest { Op = "set-provider-state", ProviderState = new(provider) },
            author,
            cancellationToken
        );

    public ValueTask DeleteProviderAsync(
        CAState read,
        string id,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) =>
        ProposeAsync(
            read,
            new CARequest { Op = "delete-provider-state", ProviderState = new(new CAProviderState { ID = id }) },
            author,
            cancellationToken
        );

    /// <summary>Takes the next serial number, for a certificate that is valid from a minute ago.</summary>
    public async ValueTask<CertificateTerms> NewTermsAsync(
        TimeSpan lifetime,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        var request = new CARequest { Op = "increment-provider-serial" };
        var serial = GetValueOrThrow(
            await proposals.ProposeNumberAsync(MessageType.ConnectCA, request, author, cancellationToken)
        );
        var start = DateTimeOffset.FromUnixTimeSeconds((time.GetUtcNow() - ClockSkewMax).ToUnixTimeSeconds());
        return new CertificateTerms(serial, start, start.AddSeconds(Math.Floor(lifetime.TotalSeconds)));
    }

    /// <summary>Returns an index that is higher than that of every earlier leaf certificate.</summary>
    public async ValueTask<ulong> NewLeafIndexAsync(CommandAuthor author, CancellationToken cancellationToken)
    {
        var request = new CALeafRequest { Op = "increment-index", Datacenter = settings.Datacenter };
        return GetValueOrThrow(
            await proposals.ProposeNumberAsync(MessageType.ConnectCALeaf, request, author, cancellationToken)
        );
    }

    private async ValueTask ProposeAsync(
        CAState read,
        CARequest request,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        if (
            !GetValueOrThrow(
                await proposals.ProposeUnlessRestoredAsync(
                    read.Version,
                    MessageType.ConnectCA,
                    request,
                    author,
                    cancellationToken
                )
            )
        )
        {
            throw new CAException(new RpcError(RpcErrorCode.Conflict, WellKnownErrors.CAConfigurationChanged));
        }
    }
}
