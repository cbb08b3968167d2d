using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.Catalog;

/// <summary>
/// Serializes the writes to each node, service instance and check. The permissions for a write depend on the stored
/// record, and a registration is not stored until it is applied. Without these locks, a token could delete or add a
/// check to another service's instance while that instance is being registered. The leader takes the locks before it
/// proposes a write. Thread-safe.
/// </summary>
/// <param name="isEnabled">Whether ACLs are enabled. If not, nothing is locked.</param>
/// <param name="stillHas">Checks whether a token still has the given permissions.</param>
internal sealed class RecordLocks(bool isEnabled, Func<string, Authorizer, CancellationToken, ValueTask<bool>> stillHas)
{
    private static readonly Hold Nothing = new(null, []);

    // Guards _last, which maps each record to the last write in its queue. The request budget limits the map's size.
    private readonly Lock _gate = new();
    private readonly Dictionary<RecordKey, Hold> _last = [];

    /// <summary>
    /// Waits until earlier writes to the records are applied, and then checks the permissions again. Dispose the result
    /// once the log entry is applied or abandoned.
    /// </summary>
    /// <param name="records">
    /// The records to lock. The request must already be authorized, so that a client cannot block the records of
    /// others.
    /// </param>
    /// <param name="caller">The sender of the request.</param>
    /// <param name="denialOf">Authorizes the request against the current state.</param>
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
            // Wait even if the client disconnects, because each later write waits only for its predecessor.
            // Task.WhenAll would continue on the thread pool, which the simulator does not control.
            foreach (var released in earlier)
            {
                await released;
            }

            // A client controls the length of the queue, so a queued write must not keep revoked permissions.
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

        /// <summary>The reason to reject the request, or null if the request may be proposed.</summary>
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
/// Identifies a catalog record by a hash of its names. A collision only makes unrelated writes wait for each other.
/// </summary>
internal readonly record struct RecordKey(int Hash)
{
    /// <summary>A node is found by its name, and by its ID.</summary>
    public static RecordKey[] ForNode(string name, string id) =>
        id.Length > 0 ? [Create('n', name, ""), Create('n', "", id)] : [Create('n', name, "")];

    public static RecordKey ForService(string node, string id) => Create('s', node, id);

    public static RecordKey ForCheck(string node, string id) => Create('c', node, id);

    /// <summary>Returns the keys of the check and of the service instance that determines its permissions.</summary>
    public static RecordKey[] ForCheck(HealthCheck check) =>
        check.ServiceID.Length > 0
            ? [ForCheck(check.Node, check.CheckID), ForService(check.Node, check.ServiceID)]
            : [ForCheck(check.Node, check.CheckID)];

    private static RecordKey Create(char kind, string node, string id) =>
        new(HashCode.Combine(kind, NameCase.Comparer.GetHashCode(node), NameCase.Comparer.GetHashCode(id)));
}
