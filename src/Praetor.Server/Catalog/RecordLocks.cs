using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.Catalog;

/// <summary>
/// Lets one write at a time concern a node, an instance or a check. The rights of a write depend on the stored record,
/// and a registration that is still in the log is not stored yet: without these locks a token could delete, or attach a
/// check to, another service's instance in the moment of its registration. Writes of other records do not wait. The
/// leader asks before it proposes, from any thread.
/// </summary>
/// <param name="isEnabled">Whether access control is on. Without it nothing is locked.</param>
/// <param name="stillHas">Whether the token with a secret still has these rights.</param>
internal sealed class RecordLocks(bool isEnabled, Func<string, Authorizer, CancellationToken, ValueTask<bool>> stillHas)
{
    private static readonly Hold Nothing = new(null, []);

    // Guards _last: for each record the write that has asked for it last. Its size is bounded by the budget of
    // requests.
    private readonly Lock _gate = new();
    private readonly Dictionary<RecordKey, Hold> _last = [];

    /// <summary>
    /// Waits until the earlier writes of the records are applied, and checks the rights again. The caller disposes the
    /// result when its entry is applied, or will not be proposed.
    /// </summary>
    /// <param name="records">
    /// Those of a request that was allowed, so that no caller holds up the records of others.
    /// </param>
    /// <param name="caller">Whose request it is.</param>
    /// <param name="denialOf">Checks the rights of the request against the present state.</param>
    public async ValueTask<Hold> LockAsync(IEnumerable<RecordKey> records, Caller caller, Func<RpcError?> denialOf)
    {
        if (!isEnabled || records.Distinct().ToList() is not { Count: > 0 } distinct)
        {
            return Nothing;
        }

        var hold = new Hold(this, distinct);
        var earlier = Enqueue(hold);
        try
        {
            // Also if the caller disconnects: later writes wait for this one only.
            await Task.WhenAll(earlier);

            // The caller chooses how long the queue is, so a token must not keep its rights in it.
            hold.Denial =
                earlier.Count > 0 && !await stillHas(caller.Token, caller.Permissions, CancellationToken.None)
                    ? new RpcError(RpcErrorCode.ServerRateLimited, WellKnownErrors.RateLimited)
                    : denialOf();
            return hold;
        }
        catch
        {
            hold.Dispose();
            throw;
        }
    }

    private List<Task> Enqueue(Hold hold)
    {
        var earlier = new List<Task>();
        lock (_gate)
        {
            foreach (var record in hold.Records)
            {
                if (_last.TryGetValue(record, out var before))
                {
                    earlier.Add(before.Released);
                }

                _last[record] = hold;
            }
        }

        return earlier;
    }

    private void Remove(Hold hold)
    {
        lock (_gate)
        {
            foreach (var record in hold.Records)
            {
                if (_last.GetValueOrDefault(record) == hold)
                {
                    _last.Remove(record);
                }
            }
        }
    }

    /// <summary>The locks of one write.</summary>
    public sealed class Hold(RecordLocks? locks, IReadOnlyList<RecordKey> records) : IDisposable
    {
        private readonly TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>Why the request must not be proposed; null if it may.</summary>
        public RpcError? Denial { get; set; }

        public IReadOnlyList<RecordKey> Records => records;

        public Task Released => _released.Task;

        public void Dispose()
        {
            locks?.Remove(this);
            _released.TrySetResult();
        }
    }
}

/// <summary>
/// A record of the catalog, by a hash of its names: two records with the same hash merely wait for each other.
/// </summary>
internal readonly record struct RecordKey(int Hash)
{
    /// <summary>A node is found by its name, and by its ID.</summary>
    public static RecordKey[] OfNode(string name, string id) =>
        id.Length > 0 ? [Of('n', name, ""), Of('n', "", id)] : [Of('n', name, "")];

    public static RecordKey OfService(string node, string id) => Of('s', node, id);

    public static RecordKey OfCheck(string node, string id) => Of('c', node, id);

    /// <summary>The check, and the instance whose rights it needs.</summary>
    public static RecordKey[] OfCheck(HealthCheck check) =>
        check.ServiceID.Length > 0
            ? [OfCheck(check.Node, check.CheckID), OfService(check.Node, check.ServiceID)]
            : [OfCheck(check.Node, check.CheckID)];

    private static RecordKey Of(char kind, string node, string id) =>
        new(HashCode.Combine(kind, NameCase.Comparer.GetHashCode(node), NameCase.Comparer.GetHashCode(id)));
}
