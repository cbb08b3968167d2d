using System.Net;

namespace Praetor.Rpc.Port;

/// <summary>Counts what each client address has open: connections, or streams. From any thread.</summary>
internal sealed class ClientCounts
{
    // Guards _counts.
    private readonly Lock _gate = new();
    private readonly Dictionary<IPAddress, int> _counts = [];

    /// <summary>Counts one more, unless the client has the limit already; 0 is no limit. A caller that entered must <see cref="Leave"/>.</summary>
    public bool TryEnter(IPAddress client, int countMax)
    {
        lock (_gate)
        {
            var count = _counts.GetValueOrDefault(client);
            if (countMax > 0 && count >= countMax)
            {
                return false;
            }

            _counts[client] = count + 1;
            return true;
        }
    }

    public void Leave(IPAddress client)
    {
        lock (_gate)
        {
            if (--_counts[client] == 0)
            {
                _counts.Remove(client);
            }
        }
    }
}
