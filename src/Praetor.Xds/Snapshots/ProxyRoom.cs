using System.Runtime.InteropServices;
using Praetor.Foundation.Text;

namespace Praetor.Xds.Snapshots;

/// <summary>
/// Decides which parts of other services a whole proxy reads, so that large ones displace only each other. The size of a part is known only once
/// it is read. Pure; for one rendering.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>A first pass reads parts as they come, until half of the room is spent. Nearly every proxy is complete by then. Later parts are deferred.</item>
/// <item>The deferred parts are measured in <see cref="FairOrder"/>, until the room is spent.</item>
/// <item>A second pass reads, for each service, as many parts as were granted. So which parts a proxy reads must not depend on the values of others.</item>
/// </list>
/// </remarks>
/// <param name="size">The room, if it were spent on resources alone, or on overhead alone.</param>
internal sealed class ProxyRoom(ReadCost size)
{
    /// <summary>Each subset of a service repeats its instances, and each upstream its chain. Some 70,000 endpoints, or two upstreams of the largest size.</summary>
    public const int BytesPerOwnerMax = 16 * 1024 * 1024;

    // For step 2, even if the last part of step 1 has filled the room.
    private const double ReserveMin = 0.25;

    private readonly Dictionary<string, Account> _accounts = new(NameCase.Comparer);
    private bool _isDivided;

    /// <summary>How much of the room steps 1 and 2 have spent; 1 for all.</summary>
    public double Load { get; private set; }

    public bool HasDeferred { get; private set; }

    /// <summary>Why a part is left out of this pass; null if it may be read. Called once for each read: it defers the part, or uses a grant.</summary>
    public string? FaultOf(Fact part, string owner)
    {
        ref var account = ref AccountOf(owner);
        if (_isDivided ? account.Granted-- > 0 : Load <= 0.5 && !account.IsFull)
        {
            return null;
        }

        if (!_isDivided && !account.IsFull)
        {
            (account.Deferred ??= []).Enqueue(part);
            HasDeferred = true;
        }

        return account.IsFull ? "the parts for its service are too large in sum" : "the proxy is too large";
    }

    /// <summary>Counts a read of step 1 or 2. The owner is null for what the proxy reads for itself.</summary>
    public void Count(string? owner, ReadCost cost)
    {
        if (_isDivided)
        {
            return;
        }

        Load += ((double)cost.Bytes / size.Bytes) + ((double)cost.Overhead / size.Overhead);
        if (owner is not null)
        {
            ref var account = ref AccountOf(owner);
            account.Cost += cost.Sum;
            account.Granted++;
        }
    }

    /// <summary>Step 2. The largest part does not count: in a small room it would end the turns before the others had theirs.</summary>
    public void Divide(Func<Fact, string, ReadCost> measure)
    {
        var order = FairOrder.Of(_accounts.Select(static it => (it.Key, it.Value.Cost)));
        var (loadMax, largest) = (Math.Max(1, Load + ReserveMin), 0.0);
        for (var before = Load; Load - largest <= loadMax && order.Turn(Grant) is not null; before = Load)
        {
            largest = Math.Max(largest, Load - before);
        }

        _isDivided = true;

        long? Grant(string owner)
        {
            if (AccountOf(owner) is not { IsFull: false, Deferred: { Count: > 0 } deferred })
            {
                return null;
            }

            var cost = measure(deferred.Dequeue(), owner);
            Count(owner, cost);
            return cost.Sum;
        }
    }

    private ref Account AccountOf(string owner) =>
        ref CollectionsMarshal.GetValueRefOrAddDefault(_accounts, owner, out _);

    private record struct Account(long Cost, int Granted, Queue<Fact>? Deferred)
    {
        public readonly bool IsFull => Cost > BytesPerOwnerMax;
    }
}

/// <summary>What reading a fact adds to the <see cref="FactState.Bytes"/> and <see cref="FactState.Overhead"/> of the reader.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct ReadCost(long Bytes, long Overhead)
{
    public long Sum => Bytes + Overhead;
}
