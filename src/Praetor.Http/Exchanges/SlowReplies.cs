using System.Net;
using Praetor.Foundation.Limits;

namespace Praetor.Http.Exchanges;

/// <summary>
/// Counts the replies that slow clients keep for a budget. Equal ones share their records and count once: after a change, hundreds of watchers
/// get the same long list, and slow each other down. From any thread.
/// </summary>
internal sealed class SlowReplies(ByteBudget budget)
{
    // Guards _held and its values.
    private readonly Lock _gate = new();
    private readonly Dictionary<object, Held> _held = [];

    public ByteBudget Budget => budget;

    /// <summary>Counts a reply until <see cref="Leave"/>; false if there is no room.</summary>
    /// <param name="key">Equal for equal replies.</param>
    /// <param name="client">Whose share it counts for.</param>
    /// <param name="bytes">What it refers to. One reply at a time may have any size, such as an export of all keys.</param>
    public bool TryEnter(object key, IPAddress? client, long bytes)
    {
        lock (_gate)
        {
            var held = _held.GetValueOrDefault(key) ?? new Held(new BudgetClaim(budget, client, bytesFree: 0));
            if (held.Clients == 0 && !held.Claim.TryResize(Math.Min(bytes, held.Claim.UsualMax)))
            {
                return false;
            }

            held.Clients++;
            _held[key] = held;
            return true;
        }
    }

    public void Leave(object key)
    {
        lock (_gate)
        {
            if (--_held[key].Clients == 0 && _held.Remove(key, out var held))
            {
                held.Claim.Dispose();
            }
        }
    }

    private sealed class Held(BudgetClaim claim)
    {
        public BudgetClaim Claim => claim;

        public int Clients { get; set; }
    }
}
