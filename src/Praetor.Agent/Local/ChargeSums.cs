using System.Collections.Immutable;

namespace Praetor.Agent.Local;

/// <summary>The sums of a view's charges. A deregistered entry counts until the catalog has removed it, since the agent holds it so long. Immutable.</summary>
internal sealed class ChargeSums(ImmutableSortedDictionary<string, Charge> byAccount, long total)
{
    public static readonly ChargeSums Empty = new(
        ImmutableSortedDictionary.Create<string, Charge>(StringComparer.Ordinal),
        0
    );

    public long Total => total;

    public long Of(string account) => byAccount.TryGetValue(account, out var sum) ? sum.Bytes : 0;

    /// <summary>The same object if the charges are equal.</summary>
    public ChargeSums Replace(Charge? before, Charge? after) =>
        before == after ? this : Add(before, sign: -1).Add(after, sign: 1);

    private ChargeSums Add(Charge? charge, int sign)
    {
        if (charge is not { Account: var account })
        {
            return this;
        }

        var bytes = sign * (charge.Bytes + charge.CentralBytes);
        var sum = Of(account) + bytes;
        return new(sum == 0 ? byAccount.Remove(account) : byAccount.SetItem(account, new(account, sum)), total + bytes);
    }
}
