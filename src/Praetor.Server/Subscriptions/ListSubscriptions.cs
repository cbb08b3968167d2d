using System.Runtime.CompilerServices;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.Server.Queries;
using Praetor.Server.Requests;

namespace Praetor.Server.Subscriptions;

/// <summary>
/// Serves the topics for config entries and service names. Each subscription runs a blocking query and compares its
/// results, so permissions, limits and restores work as for any read. Rapid changes can merge into one event.
/// </summary>
internal sealed class ListSubscriptions(
    CallerPermissions callers,
    BlockingQuery queries,
    long memoryBytes,
    CancellationToken stopping
)
{
    // This allowance of about 80 names is exempt from the budget, so a subscription to a single config entry is never
    // rejected.
    private const int SeenBytesFree = 8 * 1024;

    private static readonly SubscriptionEnd NoRoom = new(
        new CallStatus(CallCode.ResourceExhausted, "too many subscriptions to long lists")
    );

    // Limits the memory that tracks the records sent to all subscribers. A server with 1 GiB has room for about 80
    // lists of 10,000 names.
    private readonly ByteBudget _budget = new(MemoryShares.Ceilings.SubscribedLists.ToBytes(memoryBytes));

    private readonly MethodEntry<ConfigEntryQuery, IndexedConfigEntries> _entries = new(
        ConfigEntryMethods.List,
        ServedBy.AnyServer,
        (request, caller, ended) =>
            queries.RunAsync<IndexedConfigEntries>(
                request,
                caller,
                (view, watch, permissions) =>
                {
                    var (index, named) = view.ConfigEntry(watch, request.Kind, request.Name);
                    var entries =
                        request.Name.Length == 0 ? view.ConfigEntries(watch, request.Kind).Value
                        : named is null ? []
                        : [named];
                    return new IndexedConfigEntries
                    {
                        Index = index,
                        Entries = permissions.Readable(entries, ConfigEntryPermissions.CanRead),
                    };
                },
                ended
            ),
        ResolvesToken: true,
        Redirect: null
    );

    private readonly MethodEntry<DCSpecificRequest, IndexedServiceList> _names = new(
        CatalogMethods.ServiceList,
        ServedBy.AnyServer,
        (request, caller, ended) =>
            queries.RunAsync<IndexedServiceList>(
                request,
                caller,
                static (view, watch, permissions) =>
                {
                    var (index, names) = view.ListNamesByKind(watch, ServiceKinds.Typical);
                    return new IndexedServiceList
                    {
                        Index = index,
                        Services =
                        [
                            .. names
                                .Where(permissions.CanReadService)
                                .Select(static name => new ServiceName { Name = name }),
                        ],
                    };
                },
                ended
            ),
        ResolvesToken: true,
        Redirect: null
    );

    /// <summary>The events of a valid request for one of these topics. It always begins with a snapshot.</summary>
    public async IAsyncEnumerable<SubscriptionEvent> FollowAsync(
        SubscribeRequest request,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var claim = new BudgetClaim(_budget, request.Client, SeenBytesFree);
        var seen = new Seen(claim);
        while (!stopping.IsCancellationRequested)
        {
            var isFirst = seen.Index == 0;
            var next =
                request.Topic == SubscriptionTopic.ServiceList
                    ? await NextNamesAsync(request, seen, cancellationToken)
                    : await NextEntriesAsync(request, seen, cancellationToken);
            if (next is SubscriptionEnd)
            {
                yield return next;
                yield break;
            }

            if (isFirst && request.Index > 0)
            {
                yield return new SnapshotBegin();
            }

            if (next is not null)
            {
                yield return next;
            }

            if (isFirst)
            {
                yield return new SnapshotEnd(seen.Index);
            }
        }

        yield return new SubscriptionEnd(ServiceSubscriptions.ShuttingDown);
    }

    private async ValueTask<SubscriptionEvent?> NextEntriesAsync(
        SubscribeRequest request,
        Seen seen,
        CancellationToken cancellationToken
    )
    {
        var kind = SubscriptionRules.ToKind(request.Topic) ?? "";
        var query = new ConfigEntryQuery
        {
            Kind = kind,
            Name = request.IsWildcard ? "" : request.Key,
            Token = request.Token,
            AllowStale = true,
            MinQueryIndex = seen.Index,
        };
        if (
            !(await callers.RunAsync(_entries, query, isStateConfirmed: false, cancellationToken)).TryGet(
                out var reply,
                out var error
            )
        )
        {
            return new SubscriptionEnd(new CallStatus(CallCode.Unknown, error.Text));
        }

        var changes = seen.Advance(
            reply.Index,
            reply.Entries,
            static it => it.Name,
            static it => (it.ModifyIndex, it.Hash),
            name => ConfigEntry.ForDeletion(kind, name, 0)
        );
        return changes is null ? NoRoom
            : changes.Count > 0 ? new EntriesChanged(reply.Index, changes)
            : null;
    }

    private async ValueTask<SubscriptionEvent?> NextNamesAsync(
        SubscribeRequest request,
        Seen seen,
        CancellationToken cancellationToken
    )
    {
        var query = new DCSpecificRequest
        {
            Token = request.Token,
            AllowStale = true,
            MinQueryIndex = seen.Index,
        };
        if (
            !(await callers.RunAsync(_names, query, isStateConfirmed: false, cancellationToken)).TryGet(
                out var reply,
                out var error
            )
        )
        {
            return new SubscriptionEnd(new CallStatus(CallCode.Unknown, error.Text));
        }

        var changes = seen.Advance(
            reply.Index,
            (reply.Services ?? []).Select(static it => it.Name).ToList(),
            static name => name,
            static _ => default,
            static name => name
        );
        return changes is null ? NoRoom
            : changes.Count > 0 ? new NamesChanged(reply.Index, changes)
            : null;
    }

    /// <summary>
    /// The records that a subscriber has received. It holds only names and versions, so that a stalled subscriber keeps
    /// no replaced config entries in memory.
    /// </summary>
    private sealed class Seen(BudgetClaim claim)
    {
        // An element of the dictionary, with its bucket and spare capacity.
        private const int VersionBytes = 48;

        private Dictionary<string, (ulong, ulong)> _versions = [];

        /// <summary>The index of the last result, or 0 before the first.</summary>
        public ulong Index { get; private set; }

        /// <summary>
        /// Records a new result. Returns the deleted records, followed by the new and changed records.
        /// </summary>
        /// <returns>Null if the budget has no room for their names.</returns>
        public List<(T, bool IsGone)>? Advance<T>(
            ulong index,
            IReadOnlyList<T> records,
            Func<T, string> nameOf,
            Func<T, (ulong, ulong)> versionOf,
            Func<string, T> named
        )
        {
            // Count the names too, because a stalled subscriber keeps them in memory after their records are replaced.
            if (!claim.TryResize(records.Sum(record => VersionBytes + HeapSize.EstimateText(nameOf(record)))))
            {
                return null;
            }

            var (before, written) = (_versions, new List<(T, bool)>());
            (Index, _versions) = (index, new(records.Count, StringComparer.Ordinal));
            foreach (var record in records)
            {
                var (name, version) = (nameOf(record), versionOf(record));
                _versions[name] = version;
                if (!before.TryGetValue(name, out var known) || known != version)
                {
                    written.Add((record, false));
                }
            }

            return
            [
                .. before.Keys.Where(name => !_versions.ContainsKey(name)).Select(name => (named(name), true)),
                .. written,
            ];
        }
    }
}
